import type { CanvassSummary, CanvassTargetView, CanvassView } from '../../api/types'
import { formatDateTime, formatFullDate } from '../../time/format'
import { localized } from '../../words/words'
import { t } from './words'

export const targetName = ({ premises, person, address }: CanvassTargetView): string =>
  premises?.name ?? (person ? t.person(person.name, person.age) : localized(address))

/** Return where a target is; nothing for a door, whose name is its address. */
export const targetPlace = ({ premises, person, address }: CanvassTargetView): string =>
  premises || person ? [localized(address), premises?.location].filter(Boolean).join(' ') : ''

export function resultName(result: keyof typeof t.results | null, { subject, is_roll_call }: CanvassSummary): string {
  if (is_roll_call && (result === 'passed' || result === 'failed')) return t.rollCall[result]
  return result === 'gone' ? t.gone[subject] : t.results[result ?? 'unvisited']
}

/** Return the label of the answer "safe, but without the supply that the incident has cut off". */
export const lackName = ({ supply }: CanvassView): string => t.lacks[supply ?? 'none']

/** Return the name of a target's or an answer's result. */
export const outcomeName = (
  { result, needs_supplies }: Pick<CanvassTargetView, 'result' | 'needs_supplies'>,
  canvass: CanvassView,
): string => (needs_supplies ? lackName(canvass) : resultName(result, canvass))

export const formatProgress = ({ total, remaining, refused = 0 }: CanvassSummary): string =>
  [t.progress(total - remaining - refused, total), refused && `${t.results.refused} ${refused}`]
    .filter(Boolean)
    .join(' · ')

export const formatTerms = (canvass: CanvassSummary): string =>
  [
    canvass.office,
    t.due(canvass.due_at ? formatDateTime(canvass.due_at) : formatFullDate(canvass.due_on)),
    canvass.is_overdue && t.overdue,
  ]
    .filter(Boolean)
    .join(' · ')
