import type { CaseView } from '../../api/types'
import type { View } from '../forms/form'

/** Return a case for its forms: a correction begins with the version that departments read now. */
export function withRedaction(view: CaseView): View {
  const { redaction } = view
  return redaction
    ? { ...view, given: { text: redaction.text, with_place: !!redaction.place, with_files: !!redaction.files?.length } }
    : view
}
