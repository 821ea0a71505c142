import type { CommitmentView } from '../../api/types'

/** Return the URL of the page that handles an errand, a promise or a visit. */
export function commitmentLink({ kind, commitment_id: id, household }: CommitmentView): string {
  if (kind === 'errand') return `/errands/${id}`
  const diaryPage = `/diary/${household ?? 'new'}`
  return kind === 'promise' ? `${diaryPage}#${id}` : diaryPage
}
