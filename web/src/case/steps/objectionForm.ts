import { useForm } from '../../forms/form'

/** The form for a reporter's objection to a result. Two components share its draft. */
export const useObjectionForm = (caseId: string) =>
  useForm({ draft: `objection ${caseId}`, initial: { text: '', isOpen: false }, files: ['evidence', 'sounds'] })
