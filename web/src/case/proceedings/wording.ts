import type { CaseView, Conclusion, ProceedingView } from '../../api/types'
import { t } from './words'

/** What a procedure says on a case's page in place of the words for a repair. */
export interface Wording {
  state: string
  /** The procedure's panel shows the words of the result. */
  showsResult: boolean
  /** The ids of the photos that the panel shows. */
  shownPhotos: string[]
}

/** Return a finding as the name of a case's state. */
export const nameOfFinding = (finding: Conclusion['finding']): string =>
  finding === 'approved' ? t.approved : t.findings[finding]

function describeState({ proceeding }: ProceedingView, { state }: CaseView): string {
  const { application, conclusion, broken_agreement } = proceeding
  if (state === 'reported' && application?.to_check) return t.toCheck
  if (state === 'awaiting_reporter' && application?.missing?.length) return t.needsPapers
  if (broken_agreement && ['classified', 'in_progress'].includes(state)) return t.mediatedAgain
  if (!conclusion || !['answered', 'checked', ...(application ? ['closed'] : [])].includes(state)) return ''
  const finding = nameOfFinding(conclusion.finding)
  return ['approved', 'refused', 'discontinued'].includes(conclusion.finding) || state === 'checked'
    ? finding
    : t.awaitsFollowUp(finding)
}

export function wordingOf(view: ProceedingView, caseView: CaseView): Wording {
  const { application, conclusion } = view.proceeding
  return {
    state: view.procedure === 'petition' ? '' : describeState(view, caseView),
    showsResult: !!conclusion && !conclusion.copied,
    shownPhotos: application?.photos?.map(each => each.media_id) ?? [],
  }
}
