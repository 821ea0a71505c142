import type { CentreSupervision, OrderView } from '../../api/types'
import { formatFullDate } from '../../time/format'
import { words } from '../../words/words'
import { formatRoleAndName, type TimelineLine } from '../timeline'
import { t } from '../words'

const END_STEP = 'end_supervision'

export const formatAuthor = ({ role = '', name }: { role?: string; name?: string }): string =>
  formatRoleAndName(t.roles[role] ?? '', name)

export const formatInstructedBy = ({ instructed_by }: { instructed_by?: string }): string =>
  instructed_by ? t.facts.instructedBy(instructed_by) : ''

/** Return who gave the latest instruction on any of a case's orders: a later round inherits it. */
export function latestSupervisor(orders: readonly OrderView[]): string {
  const instructions = orders.flatMap(({ history = [] }) => history).filter(({ step }) => step === 'supervise')
  const latest = instructions.sort((a, b) => Date.parse(a.at) - Date.parse(b.at)).pop()
  return formatAuthor(latest?.detail ?? {})
}

function createLine(step: string, at: string, key: string): TimelineLine {
  return { key, at, step, title: t.orderDeeds[step]!, who: '', facts: [], quotes: [], link: null, isUnused: false }
}

/** Insert the guidance centre's supervision events into a timeline, by time. */
export function withSupervision(
  story: readonly TimelineLine[],
  supervision: CentreSupervision | undefined,
): TimelineLine[] {
  const added = (supervision?.entries ?? []).map((entry, index): TimelineLine => ({
    ...createLine(entry.due_on ? 'supervise' : 'report_progress', entry.at, `supervision ${index}`),
    who: formatAuthor(entry),
    facts: [formatInstructedBy(entry), entry.due_on ? words.dueBy(formatFullDate(entry.due_on)) : ''].filter(Boolean),
    quotes: [{ label: '', text: entry.text }],
  }))
  const endedAt = supervision?.ended_at
  if (endedAt && !story.some(({ step, at }) => step === END_STEP && Date.parse(at) >= Date.parse(endedAt)))
    added.push(createLine(END_STEP, endedAt, 'supervision ended'))
  const lines = [...story]
  for (const line of added) {
    const next = lines.findIndex(({ at }) => Date.parse(at) > Date.parse(line.at))
    lines.splice(next < 0 ? lines.length : next, 0, line)
  }
  return lines
}
