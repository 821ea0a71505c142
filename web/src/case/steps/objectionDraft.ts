import { useForm } from '../../forms/form'

/** Return the reporter's unfinished objection to the result of a case. */
export const objectionDraft = (caseId: string) =>
  useForm({ draft: `objection ${caseId}`, initial: { text: '', isOpen: false }, files: ['evidence', 'sounds'] })
