/** The cases that wait for a grid worker. */
import type { CasePage, CaseSummary } from '../../../api/types'
import { t as round } from '../../../care/round/words'
import { nameClock } from '../../../case/city/words'
import { firstDeadline } from '../../../case/cityDeadline'
import { caseTitle } from '../../../district/caseTitle'
import { procedureOf } from '../../../district/procedures/procedureOf'
import { followUpName } from '../../../district/procedures/words'
import { byCertainty, certaintyOf } from '../../../ui/danger/certainty'
import { named } from '../../../words/words'
import { getList, listChangesSince } from './lists'
import { dueAtTime, noLaterThanToday, type Task, type TaskKind, type Timing } from './task'
import { t } from './words'

/** 结案: the stage of a closed case. One that was refused, withdrawn or merged has stage 0. */
const CLOSED_STEP = 5

const caseRow = (kind: TaskKind, summary: CaseSummary, page: CasePage, name = t.kinds[kind]) => ({
  key: summary.case_id,
  kind,
  title: caseTitle(summary.excerpt, summary),
  facts: [name, summary.address || named(page.names, summary.grid)],
  to: `/cases/${summary.case_id}`,
})

export function listDangers(): Task[] {
  const page = getList('dangers')
  return [...(page?.items ?? [])]
    .sort(byCertainty)
    .map(each => ({ ...caseRow('danger', each, page!, ''), group: 'danger', certainty: certaintyOf(each) }))
}

function timingOf(subject: Parameters<typeof firstDeadline>[0]): Timing {
  const timing = dueAtTime(firstDeadline(subject))
  return timing.due ? { ...timing, due: nameClock(subject, timing.due) } : timing
}

/** A check has one working day at most, so it is always today's work. */
export function listChecks(): Task[] {
  const page = getList('checks')
  const made = listChangesSince('checks').filter(({ kind }) => kind === 'check' || kind === 'failCheck')
  return (page?.items ?? [])
    .filter(each => !made.some(({ caseId }) => caseId === each.case_id))
    .map(each => {
      const name = followUpName(each)
      const kind = procedureOf(each) === 'dispute' ? 'followUp' : name ? 'delivery' : 'check'
      return { ...caseRow(kind, each, page!, name), ...noLaterThanToday(timingOf(each)) }
    })
}

/** List the worker's own reports that have an open question. */
export function listQuestions(): Task[] {
  const page = getList('reports')
  const answered = listChangesSince('reports').filter(({ kind }) => kind === 'answer')
  return (page?.items ?? [])
    .filter(each => each.asks_you && !answered.some(({ caseId }) => caseId === each.case_id))
    .map(each => (each.confidential ? { ...each, excerpt: round.confidentialPromise, address: null } : each))
    .map(each => ({ ...caseRow('question', each, page!), group: 'today' }))
}

export function listHandedOver(): Task[] {
  const page = getList('handedOver')
  return (page?.items ?? [])
    .filter(({ step }) => step > 0 && step < CLOSED_STEP)
    .map(each => ({ ...caseRow('handedOver', each, page!), ...timingOf(each) }))
}
