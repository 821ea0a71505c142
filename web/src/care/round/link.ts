import type { CommitmentView } from '../../api/types'

/** Return the URL of the page that handles an errand, a promise or a visit. */
export function commitmentLink({ kind, commitment_id: id, household }: CommitmentView): string {
  if (kind === 'errand') return `/errands/${id}`
  const diaryPage = `/diary/${household ?? 'new'}`
  return kind === 'promise' ? `${diaryPage}#${id}` : diaryPage
}

/** Return whether the worker has yet to say if these regular visits still fit their changed household. */
export const awaitsAnswer = ({ kind, change }: CommitmentView): boolean =>
  kind === 'visit' && change === 'household_changed'
