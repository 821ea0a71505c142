import type { CatalogueItem, OwnTask, TaskCounts, TaskDispute, TaskRequestView } from '../../api/types'
import { t as results } from '../../care/canvass/words'
import { CHOICE_FIELDS } from '../../care/facts/facts'
import { t as facts } from '../../care/facts/words'
import { nameOfCode } from '../../district/names'
import { hasRole } from '../../session/session'
import { isPast } from '../../time/clock'
import { formatFullDate } from '../../time/format'
import { t as canvass } from '../canvass/words'
import { sourceLabels } from '../lists/columns'
import { t as lists } from '../lists/words'
import { formatYuan } from '../money'
import { t } from './words'

export type TaskStep =
  | 'dispute'
  | 'retract'
  | 'rule'
  | 'refer'
  | 'correct'
  | 'start'
  | 'restart'
  | 'release'
  | 'revoke'
  | 'reportDone'
  | 'notDone'

interface HistoryLine {
  at: string
  labels: string[]
  text?: string
  report?: OwnTask['reports'][number]
}

export const isOpen = (task: OwnTask): boolean => !task.done_at && !task.disputed_at && !task.withdrawn_at

export const hasOpenRelease = ({ releases = [] }: OwnTask): boolean =>
  releases.some(each => !each.revoked_at && !isPast(each.until))

/** Return the grounds on which the district has not ruled yet. */
export const openGrounds = ({ disputes = [] }: OwnTask): TaskDispute['ground'][] =>
  (['off_list', 'unfunded'] as const).filter(
    ground => !disputes.some(each => each.ground === ground && each.rulings?.length),
  )

/** Return the joint conference to which the last unretracted dispute was referred, if any. */
export const meetingOf = ({ disputes = [] }: OwnTask): string | null | undefined =>
  disputes.filter(each => !each.retracted_at).pop()?.meeting_id

/** Return the steps that the user can take, for the district or for one of the task's two sides. */
export function stepsOf(task: OwnTask, forDistrict: boolean): TaskStep[] {
  if (forDistrict) {
    if (meetingOf(task)) return []
    if (task.disputed_at) return ['rule', 'refer']
    return task.disputes?.some(each => each.rulings?.length) ? ['correct'] : []
  }
  const [isClerk, isCommittee] = [hasRole('clerk'), hasRole('committee')]
  const conditions: [TaskStep, unknown][] = [
    [task.canvass_id ? 'restart' : 'start', isClerk && isOpen(task) && task.request?.kind === 'check'],
    [
      'release',
      isClerk && task.request?.wants_names && !task.disputed_at && !task.withdrawn_at && !hasOpenRelease(task),
    ],
    ['revoke', isClerk && hasOpenRelease(task)],
    ['reportDone', (isClerk || isCommittee) && isOpen(task)],
    ['dispute', isCommittee && isOpen(task) && openGrounds(task).length],
    ['retract', isCommittee && task.disputed_at],
    ['notDone', task.done_at],
  ]
  return conditions.filter(([, holds]) => holds).map(([step]) => step)
}

function describeAges(min?: number | null, max?: number | null): string {
  if (typeof max !== 'number') return min ? t.agedFrom(min) : ''
  return min ? t.agedBetween(min, max) : t.agedUpTo(max)
}

function describePeople(people: TaskRequestView['people'], services: CatalogueItem[]): string {
  if (!people) return t.everybody
  const options: Record<string, Record<string, string>> = facts.options
  const service = services.find(({ code }) => code === people.service)?.name ?? lists.service
  const conditions = [
    describeAges(people.min_age, people.max_age),
    people.age_on && `${lists.ageOn} ${formatFullDate(people.age_on)}`,
    ...CHOICE_FIELDS.map(field => options[field]![people[field] ?? '']),
    people.needs?.map(need => facts.needs[need]).join(people.any_need ? ' / ' : t.separator),
    people.approved !== undefined && `${service} ${people.approved ? lists.isApproved : lists.isNotApproved}`,
  ]
  return conditions.filter(Boolean).join(t.separator) || t.everybody
}

export const describeRequest = (
  { kind, subject = 'people', people, questions, wants_names }: TaskRequestView,
  services: CatalogueItem[] = [],
): string =>
  t.request(
    t.kinds[kind],
    [
      subject === 'people' ? describePeople(people, services) : canvass.subjects[subject],
      questions?.join(t.separator),
      wants_names && t.wantsNames,
    ].filter(part => !!part) as string[],
  )

/** Return counts with their labels. */
export function countsOf({ check, people, households }: TaskCounts, task: OwnTask): [string, number][] {
  if (!check)
    return [
      [lists.numbers.people, people ?? 0],
      [lists.numbers.households, households ?? 0],
    ]
  const kinds = Object.keys(results.results) as (keyof typeof results.results)[]
  return [
    [canvass.total, check.total],
    ...kinds.map((kind): [string, number] => [results.results[kind], check[kind]]),
    ...(task.request?.questions ?? []).map((question, at): [string, number] => [
      results.failedQuestion(question),
      check.failed_by_question[at] ?? 0,
    ]),
  ]
}

/** Return a task's reports, disputes, rulings and releases, oldest first. */
export function historyOf(task: OwnTask): HistoryLine[] {
  const community = nameOfCode(task.community)
  const lines: HistoryLine[] = task.reports.map(report => ({
    at: report.at,
    labels: [
      report.role === 'department' ? nameOfCode(task.department) : community,
      report.done ? t.reportDone : t.notDone,
    ],
    text: report.text,
    report,
  }))
  for (const { at, ground, reason, rulings = [], retracted_at, meeting_id } of task.disputes ?? []) {
    lines.push({ at, labels: [community, t.dispute, t.grounds[ground]], text: reason })
    if (retracted_at) lines.push({ at: retracted_at, labels: [community, t.retract] })
    for (const [index, each] of rulings.entries()) {
      const amount = each.ruling === 'funded' ? [`${t.amount} ${formatYuan(each.funding_fen)}`] : []
      const firstLabel = meeting_id ? t.resolution : t.ruling
      lines.push({
        at: each.at,
        labels: [index ? t.correct : firstLabel, t.outcomes[each.ruling], ...amount],
        text: each.reason,
      })
    }
  }
  for (const { at, people, until, columns, reason, revoked_at } of task.releases ?? []) {
    const contents = columns.map(each => sourceLabels()[each]).join(t.separator)
    lines.push({
      at,
      labels: [community, t.release, contents, t.released(people, formatFullDate(until))],
      text: reason,
    })
    if (revoked_at) lines.push({ at: revoked_at, labels: [community, t.revoke] })
  }
  return lines.sort((a, b) => Date.parse(a.at) - Date.parse(b.at))
}
