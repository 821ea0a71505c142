import { draft } from '../../forms/legacyDraft'

/** Return the reporter's unfinished objection to the result of a case. */
export const objectionDraft = (caseId: string) =>
  draft(`objection ${caseId}`, { text: '', isOpen: false }, ['evidence', 'sounds'])
