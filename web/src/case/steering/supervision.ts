import type { OrderView, SupervisionEntry } from '../../api/types'
import { dayOf } from '../../words/time'
import { words } from '../../words/words'
import { withName, type Line } from '../story'
import { t } from '../words'

export const authorOf = ({ role = '', name }: { role?: string; name?: string }): string =>
  withName(t.roles[role] ?? '', name)

/** Return who gave the latest instruction on any of a case's orders: a later round inherits it. */
export function supervisorOf(orders: readonly OrderView[]): string {
  const given = orders.flatMap(({ history = [] }) => history).filter(({ step }) => step === 'supervise')
  return authorOf(given.sort((one, other) => Date.parse(one.at) - Date.parse(other.at)).pop()?.detail ?? {})
}

/** Return a story with the instructions to the guidance centre and its reports, each at its time. */
export function withSupervision(story: readonly Line[], entries: readonly SupervisionEntry[]): Line[] {
  const lines = [...story]
  for (const [index, entry] of entries.entries()) {
    const step = entry.due_on ? 'supervise' : 'report_progress'
    const next = lines.findIndex(({ at }) => Date.parse(at) > Date.parse(entry.at))
    lines.splice(next < 0 ? lines.length : next, 0, {
      key: `supervision ${index}`,
      at: entry.at,
      step,
      title: t.orderDeeds[step]!,
      who: authorOf(entry),
      facts: entry.due_on ? [words.dueBy(dayOf(entry.due_on))] : [],
      quotes: [{ label: '', text: entry.text }],
      link: null,
      isUnused: false,
    })
  }
  return lines
}
