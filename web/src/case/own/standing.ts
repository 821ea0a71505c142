import type { CaseSummary } from '../../api/types'
import { hasOwnWords, procedureOf } from '../../district/procedures/procedureOf'
import { daysBetween } from '../../time/calendar'
import { isPast, now } from '../../time/clock'
import { formatDate, formatDateTime, formatTime } from '../../time/format'
import type { Tone } from '../../ui/tone'
import { words } from '../../words/words'
import { t } from './words'

/** Where a case stands for its reporter: who acts next, and by when. */
export interface Standing {
  text: string
  when: string
  tone?: Tone | undefined
  /** Whether `text` names a step that is awaited, rather than a state or a result. */
  isNext?: boolean
}

const DEPARTMENT_STATES = ['classified', 'in_progress']

/** Return what a case asks of its reporter, if anything. */
function describeRequest(subject: CaseSummary): string {
  if (subject.asks_you) return t.answer
  if (subject.asks_if_fixed) return t.confirm
  if (!subject.mine) return ''
  if (subject.state === 'awaiting_reporter') return t.addPapers
  if (subject.state !== 'checked') return ''
  return hasOwnWords(subject) ? t.rate : t.confirm
}

/** Return who works on an open case, or '' if nobody has a time limit for it. */
function describeWork({ state, waits_for: role }: CaseSummary, lead: string): string {
  const actor = t.actors[role ?? ''] ?? t.staff
  if (state === 'answered') return t.checks(actor)
  if (state === 'reported' || (state === 'classified' && role)) return t.arranges(actor)
  if (!DEPARTMENT_STATES.includes(state)) return ''
  return (state === 'classified' ? t.handedTo : t.works)(lead || t.staff)
}

/** Format a deadline: `今天16:50前`, `1月18日 17:00前`. */
export function formatDue(at: string): string {
  const day = t.days[daysBetween(now(), at)]
  return words.dueBy(day ? day + formatTime(at) : formatDateTime(at))
}

/** Describe a case to its reporter. `lead` is the name of its department. */
export function describeStanding(subject: CaseSummary, lead: string): Standing {
  const { state, step, due_at: due, finding } = subject
  const request = describeRequest(subject)
  const decision = t.findings[finding ?? '']
  if (request) return { text: decision ?? request, when: decision ? request : '', tone: 'wait', isNext: true }
  const since = formatDate(subject.updated_at ?? subject.reported_at)
  if (decision) return { text: decision, when: since, tone: finding === 'approved' ? 'good' : undefined }
  if (hasOwnWords(subject) && ['answered', 'checked'].includes(state)) return { text: t.hasResult, when: since }
  const work = describeWork(subject, lead)
  if (work && isPast(due)) return { text: work, when: words.late, tone: 'late', isNext: true }
  // Some deadlines are not shown: help in a danger comes at once, and an application shows its promised date instead.
  const isLimitOfStaff = (subject.danger && state === 'reported') || procedureOf(subject) === 'application'
  if (work) return { text: work, when: due && !isLimitOfStaff ? formatDue(due) : '', isNext: true }
  const isDone = step > 4
  return { text: words.states[isDone ? 'closed' : state] ?? '', when: since, tone: isDone ? 'good' : undefined }
}
