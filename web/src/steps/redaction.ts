import type { CaseView } from '../api/types'
import type { StepSubject } from './schema'

/** Add initial form values to a case, for the steps that edit existing data. */
export function withInitialValues(view: CaseView, step: string): StepSubject {
  const { redaction, restriction } = view
  if (step === 'name_accused')
    return {
      ...view,
      given: {
        accused_role: restriction?.accused_role ?? '',
        accused_department: restriction?.accused_department ?? '',
      },
    }
  return redaction && step === 'redact'
    ? { ...view, given: { text: redaction.text, with_place: !!redaction.place, with_files: !!redaction.files?.length } }
    : view
}
