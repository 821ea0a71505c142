import type { CommitmentView } from '../../api/types'
import { hasDesk, wideScreen } from '../../router/router'
import { hasRole } from '../../session/session'

/** Return the path of today's list. It is the home page of a grid worker who has no desk or orders. */
export function todayPath(): string {
  const opensOnDesk = hasDesk.value && wideScreen.matches
  const isHomePage = hasRole('grid_worker') && !hasRole('department') && !opensOnDesk
  return isHomePage ? '/' : '/today'
}

/** Return the URL of the page that handles an errand, a promise or a visit. */
export function commitmentLink({ kind, commitment_id: id, household }: CommitmentView): string {
  if (kind === 'errand') return `/errands/${id}`
  const diaryPage = `/diary/${household ?? 'new'}`
  return kind === 'promise' ? `${diaryPage}#${id}` : diaryPage
}

/** Return whether the worker has yet to say if these regular visits still fit their changed household. */
export const awaitsAnswer = ({ kind, change }: CommitmentView): boolean =>
  kind === 'visit' && change === 'household_changed'
