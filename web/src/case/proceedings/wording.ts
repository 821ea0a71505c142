import type { CaseView, ProceedingView } from '../../api/types'
import { t } from './words'

/** What a procedure says on a case's page in place of the words for a repair. */
export interface Wording {
  state: string
  /** The procedure's panel shows the words of the result. */
  showsResult: boolean
}

function describeState({ proceeding }: ProceedingView, { state }: CaseView): string {
  const { application, conclusion, broken_agreement } = proceeding
  if (state === 'reported' && application?.to_check) return t.toCheck
  if (state === 'awaiting_reporter' && application?.missing?.length) return t.needsPapers
  if (broken_agreement && ['classified', 'in_progress'].includes(state)) return t.mediatedAgain
  if (!conclusion || !['answered', 'checked', ...(application ? ['closed'] : [])].includes(state)) return ''
  if (conclusion.finding === 'approved') return t.approved
  const finding = t.findings[conclusion.finding]
  return ['refused', 'discontinued'].includes(conclusion.finding) || state === 'checked'
    ? finding
    : t.awaitsFollowUp(finding)
}

export function wordingOf(view: ProceedingView, caseView: CaseView): Wording {
  const { conclusion } = view.proceeding
  return {
    state: view.procedure === 'petition' ? '' : describeState(view, caseView),
    showsResult: !!conclusion && !conclusion.copied,
  }
}
