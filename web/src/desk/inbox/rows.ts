import type { Todo, TodoPage } from '../../api/types'
import { t as updateWords } from '../../care/updates/kinds/words'
import { dutyUnitCode } from '../../case/steering/dutyUnit'
import { caseTitle } from '../../district/caseTitle'
import { followUpName } from '../../district/procedures/words'
import { inOneLanguage } from '../../district/title'
import { areaOfCase } from '../../incident/caseArea'
import { daysBetween, dueDay, toLocalDay } from '../../time/calendar'
import { now as readClock } from '../../time/clock'
import { formatDate, formatDateTime, formatDuration, formatTime } from '../../time/format'
import { dangersFirst } from '../../ui/danger/certainty'
import type { Tone } from '../../ui/tone'
import { named } from '../../words/words'
import { findDue, type Due } from './clocks'
import { KINDS } from './kinds'
import { t } from './words'

type Names = TodoPage['names']
export type Group = keyof typeof t.groups

function dueMs(todo: Todo, now: number): number {
  const due = findDue(todo, now)
  return due ? Date.parse(due.at) : Number.MAX_SAFE_INTEGER
}

export const isLate = (todo: Todo, now: number): boolean => todo.late || !!findDue(todo, now)?.isLate

export function groupOf(todo: Todo, now: number): Group {
  if (todo.danger) return 'danger'
  if (todo.resembles_danger) return 'first'
  if (isLate(todo, now)) return findDue(todo, now)?.clock ? 'missed' : 'late'
  return todo.due_at && daysBetween(now, dueDay(todo.due_at)) === 0 ? 'today' : 'later'
}

/** Make `certain` explicit. Where it is missing, it means false in a to-do but true in a case. */
export const dangerFacts = (todo: Todo) => ({ ...todo, certain: !!todo.certain })

/** Compare in the order of the groups, then by due time, then the oldest first. */
export function byUrgency(one: Todo, other: Todo): number {
  const now = readClock()
  function lateness(todo: Todo): number {
    if (!isLate(todo, now)) return 0
    return findDue(todo, now)?.clock ? 1 : 2
  }
  const byGroup =
    one.danger || other.danger
      ? dangersFirst(dangerFacts(one), dangerFacts(other))
      : Number(!!other.resembles_danger) - Number(!!one.resembles_danger) || lateness(other) - lateness(one)
  return byGroup || dueMs(one, now) - dueMs(other, now) || Date.parse(one.since) - Date.parse(other.since)
}

/** Split sorted rows into the groups that have any. */
export const groupRows = (rows: readonly Todo[], now: number): { group: Group; rows: Todo[] }[] =>
  (Object.keys(t.groups) as Group[])
    .map(group => ({ group, rows: rows.filter(row => groupOf(row, now) === group) }))
    .filter(each => each.rows.length)

const placeOf = (todo: Todo, names: Names): string =>
  areaOfCase(todo) || todo.address || named(names, todo.grid ?? todo.community)

export function titleOf(todo: Todo, names: Names): string {
  if (todo.case_id) return caseTitle(todo.title, todo)
  const change = (updateWords.kinds as Record<string, string>)[todo.change ?? '']
  if (change) return [change, todo.address].filter(Boolean).join(' · ')
  return inOneLanguage(todo.title) || placeOf(todo, names) || t.kinds[todo.kind].name
}

const followsResult = ({ kind, state }: Todo): boolean => kind === 'check' || (kind === 'visit' && state === 'answered')

/** Return the line below a row's title: its kind, what is special about it, and where it is. */
export function factsOf(todo: Todo, names: Names): string[] {
  const { chip, facts } = KINDS[todo.kind]
  const isAboutDepartment = chip === 'urging' || chip === 'approvals'
  const where =
    (isAboutDepartment && named(names, dutyUnitCode(todo.department ?? '', todo.community))) || placeOf(todo, names)
  const title = titleOf(todo, names)
  return [
    (followsResult(todo) && followUpName(todo)) || t.kinds[todo.kind].name,
    todo.resembles_danger && t.resemblesDanger,
    todo.also?.includes('unheard') && t.kinds.unheard.name,
    todo.also?.includes('help') && t.kinds.help.name,
    todo.rework && t.rework,
    todo.held_by && t.heldBy(todo.held_by),
    todo.confidential && t.confidential,
    todo.urged && t.urged,
    !!todo.not_home && t.notHome(todo.not_home),
    ...(facts?.(todo, names) ?? [!!todo.count && t.counts[todo.kind]?.(todo.count), where]),
  ].filter((fact): fact is string => !!fact && fact !== title)
}

const isEndOfDay = (at: string): boolean => dueDay(at) !== toLocalDay(at)

/** Format a due time, or only its date if it is due at the end of the day. */
export const formatDue = (at: string): string => (isEndOfDay(at) ? formatDate(dueDay(at)) : formatDateTime(at))

interface DueText {
  text: string
  tone?: Tone
}

function describeDue({ at, isLate }: Due, now: number): DueText {
  if (isLate) return { text: t.lateBy(formatDuration(now - Date.parse(at))), tone: 'late' }
  const days = daysBetween(now, dueDay(at))
  if (!days) return { text: isEndOfDay(at) ? t.today : t.by(formatTime(at)), tone: 'wait' }
  return { text: days === 1 ? t.tomorrow : formatDate(dueDay(at)) }
}

export function dueOf(todo: Todo, now: number): DueText | undefined {
  const due = findDue(todo, now)
  // A danger cannot wait for the hours in which other reports are classified.
  if (todo.kind === 'triage' && todo.danger && !todo.danger_denied && !due?.clock && !due?.isLate)
    return { text: t.atOnce, tone: 'late' }
  if (!due) return undefined
  const described = describeDue(due, now)
  return due.clock ? { ...described, text: t.byClock(t.clocks[due.clock], described.text) } : described
}
