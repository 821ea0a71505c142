import type { HearingView, SpeechView } from '../../../api/types'

export interface Floor {
  speaking: SpeechView | undefined
  /** In the order in which they will speak: both sides alternate while both wait. */
  waiting: SpeechView[]
  /** Those of them who can be given the floor now. */
  free: SpeechView[]
}

const OPPOSITE: Partial<Record<SpeechView['side'], SpeechView['side']>> = { for: 'against', against: 'for' }
const MINUTE_MS = 60_000
const SECOND_MS = 1000

/** Return who has the floor, and who comes next. */
export function floorOf({ speeches }: Pick<HearingView, 'speeches'>): Floor {
  const begun = speeches
    .filter(({ started_at: started }) => started)
    .sort((one, other) => one.started_at!.localeCompare(other.started_at!))
  let last = begun.filter(({ side }) => side in OPPOSITE).pop()?.side
  const left = speeches
    .filter(({ started_at: started }) => !started)
    .sort((one, other) => one.asked_at.localeCompare(other.asked_at))
  const waiting: SpeechView[] = []
  const freeNow = (): SpeechView[] => {
    const isOthersTurn = !!last && left.some(({ side }) => side === OPPOSITE[last!])
    return left.filter(({ side }) => !isOthersTurn || side !== last)
  }
  const free = freeNow()
  while (left.length) {
    const next = freeNow()[0]!
    left.splice(left.indexOf(next), 1)
    waiting.push(next)
    if (next.side in OPPOSITE) last = next.side
  }
  return { speaking: begun.find(({ ended_at: ended }) => !ended), waiting, free }
}

/** Return how much of a speech's time is left; below zero once it is over. A pause takes nothing away. */
export function leftMs({ started_at, paused_at, paused_s = 0 }: SpeechView, minutes: number, now: number): number {
  const until = Date.parse(started_at!) + minutes * MINUTE_MS + paused_s * SECOND_MS
  return until - (paused_at ? Date.parse(paused_at) : now)
}

/** `4:05` */
export function minutesAndSeconds(ms: number): string {
  const seconds = Math.max(0, Math.ceil(ms / SECOND_MS))
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`
}
