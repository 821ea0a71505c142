import type { CentreSupervision, OrderView } from '../../api/types'
import { formatFullDate } from '../../time/format'
import { words } from '../../words/words'
import { withName, type Line } from '../story'
import { t } from '../words'

const END = 'end_supervision'

export const authorOf = ({ role = '', name }: { role?: string; name?: string }): string =>
  withName(t.roles[role] ?? '', name)

/** Return who gave the latest instruction on any of a case's orders: a later round inherits it. */
export function supervisorOf(orders: readonly OrderView[]): string {
  const given = orders.flatMap(({ history = [] }) => history).filter(({ step }) => step === 'supervise')
  return authorOf(given.sort((one, other) => Date.parse(one.at) - Date.parse(other.at)).pop()?.detail ?? {})
}

function lineOf(step: string, at: string, key: string): Line {
  return { key, at, step, title: t.orderDeeds[step]!, who: '', facts: [], quotes: [], link: null, isUnused: false }
}

/** Return a story with the instructions to the guidance centre, its reports, and an end that no order has recorded. */
export function withSupervision(story: readonly Line[], given: CentreSupervision | undefined): Line[] {
  const added = (given?.entries ?? []).map(
    (entry, index): Line => ({
      ...lineOf(entry.due_on ? 'supervise' : 'report_progress', entry.at, `supervision ${index}`),
      who: authorOf(entry),
      facts: entry.due_on ? [words.dueBy(formatFullDate(entry.due_on))] : [],
      quotes: [{ label: '', text: entry.text }],
    }),
  )
  const endedAt = given?.ended_at
  if (endedAt && !story.some(({ step, at }) => step === END && Date.parse(at) >= Date.parse(endedAt)))
    added.push(lineOf(END, endedAt, 'supervision ended'))
  const lines = [...story]
  for (const line of added) {
    const next = lines.findIndex(({ at }) => Date.parse(at) > Date.parse(line.at))
    lines.splice(next < 0 ? lines.length : next, 0, line)
  }
  return lines
}
