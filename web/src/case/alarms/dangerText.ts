/** Formats a danger for the dispatcher's alarm. */
import type { OpenDanger } from '../../api/types'
import { inOneLanguage } from '../../district/title'
import { formatRelative } from '../../time/format'
import { t } from './words'

type NameOf = (code: string) => string

const EXCERPT_LENGTH = 30
export const UNCLASSIFIED_STATES = ['reported', 'awaiting_reporter']

export const excerpt = ({ text }: OpenDanger): string =>
  text.length > EXCERPT_LENGTH ? `${text.slice(0, EXCERPT_LENGTH)}…` : text || t.noWords

/** Say who has a danger, or where it will go and when it is confirmed automatically. */
export function describeStatus(danger: OpenDanger, now: number, nameOf: NameOf): string {
  const { status, state, lead, moves_to: movesTo, confirms_at: at, rescue_id: rescue } = danger
  if (danger.lacks_directions) return ''
  const isDispatched = rescue || !UNCLASSIFIED_STATES.includes(state)
  if (lead && !movesTo && isDispatched) return t.isWith(nameOf(lead))
  const secondsLeft = at ? Math.max(0, Math.round((Date.parse(at) - now) / 1000)) : null
  const dispatchText = lead ? t.goesTo(nameOf(lead)) : t.needsCategory
  return [
    status === 'alerted' && t.workerKnows,
    movesTo ? t.movesTo(nameOf(movesTo)) : dispatchText,
    secondsLeft !== null && t.confirmsIn(Math.floor(secondsLeft / 60), secondsLeft % 60),
  ]
    .filter(Boolean)
    .join(' ')
}

/** Split a report's text around the words that triggered the alarm. */
export function splitAtTrigger(danger: OpenDanger): { before: string; match?: string; after?: string } {
  const text = inOneLanguage(danger.text)
  const match = danger.words ?? ''
  const start = text.indexOf(match)
  return start < 0 ? { before: text } : { before: text.slice(0, start), match, after: text.slice(start + match.length) }
}

const joinWithAge = (danger: OpenDanger, ...facts: unknown[]): string =>
  [...facts, formatRelative(Date.parse(danger.reported_at))].filter(Boolean).join(' · ')
const listPlaces = ({ unconfirmed_place: unconfirmed, community, grid }: OpenDanger, nameOf: NameOf): string[] =>
  unconfirmed ? [t.unconfirmed(nameOf(unconfirmed))] : [...new Set([nameOf(community), nameOf(grid)])]
export const formatOrigin = (danger: OpenDanger, nameOf: NameOf): string =>
  joinWithAge(danger, danger.number, ...listPlaces(danger, nameOf), danger.address)
export const formatSummary = (danger: OpenDanger, nameOf: NameOf): string =>
  joinWithAge(
    danger,
    excerpt(danger),
    danger.certain === false && t.possible,
    danger.rule,
    listPlaces(danger, nameOf).pop(),
  )
