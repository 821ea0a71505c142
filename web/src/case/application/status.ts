import type { ApplicationSummary, CaseView, Conclusion, ProceedingView } from '../../api/types'
import { nameOfCode } from '../../district/names'
import { stateName } from '../../district/procedures/words'
import { formatDateTime, formatFullDate } from '../../time/format'
import { t } from './words'

export const COMMUNITY = 'COM'
const UNDECIDED = ['reported', 'awaiting_reporter', 'classified', 'in_progress', 'suspended']

/** Return whether an application is with those who decide. */
export const isBeingDecided = ({ state }: CaseView): boolean =>
  ['classified', 'in_progress', 'suspended'].includes(state)

/** Return what those who decide have asked for and not yet got, or ''. */
export const openRequest = (view: CaseView): string =>
  (isBeingDecided(view) && view.answer == null && view.question) || ''

/** Return what the applicant should know until there is a decision, on screen and on paper alike. */
export function describeProgress({ application, waits_until }: ProceedingView['proceeding'], view: CaseView): string {
  if (view.state === 'awaiting_reporter' && waits_until) return t.bringBy(formatFullDate(waits_until))
  if (view.state === 'reported' && application?.to_check) return t.beingChecked
  if (!application || !isBeingDecided(view)) return ''
  return [
    t.acceptedOn(formatFullDate(application.accepted_on ?? application.taken_on), nameOfCode(view.lead)),
    application.due_on && view.cycle === 1 ? t.answerBy(formatFullDate(application.due_on)) : '',
    application.missing?.length && !application.waived ? t.bringSoon : '',
  ].join('')
}

/** Return how to contest a refusal, or ''. A community's refusal is not an administrative act. */
export function describeRemedy(conclusion: Conclusion | null | undefined): string {
  if (conclusion?.finding !== 'refused') return ''
  return conclusion.department === COMMUNITY ? t.localRemedy : t.remedy
}

/** Return the application that another one for a service would repeat: an undecided one, or else an approved one. */
export function findSame(items: ApplicationSummary[], service: string): ApplicationSummary | undefined {
  const same = items.filter(({ item }) => item === service)
  return same.find(({ state }) => UNDECIDED.includes(state)) ?? same.find(({ finding }) => finding === 'approved')
}

export function describeState({ state, needs_papers, to_check, check_by }: ApplicationSummary): string {
  if (to_check) return check_by ? t.checkBy(formatDateTime(check_by)) : t.toCheck
  if (needs_papers) return t.needsPapers
  return state === 'answered' ? t.toHandOver : stateName({ state, restriction: { procedure: 'application' } })
}
