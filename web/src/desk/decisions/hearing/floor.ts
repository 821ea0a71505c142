import type { HearingView, SpeechView } from '../../../api/types'
import { MINUTE_MS } from '../../../time/clock'

export interface Floor {
  speaking: SpeechView | undefined
  /** In speaking order. The two sides alternate as long as both have speakers waiting. */
  waiting: SpeechView[]
  /** The waiting speakers who may be called now. */
  eligible: SpeechView[]
}

const OPPOSITE_SIDE: Partial<Record<SpeechView['side'], SpeechView['side']>> = { for: 'against', against: 'for' }
const SECOND_MS = 1000

/** Return who has the floor, and who comes next. */
export function speakingOrder({ speeches }: Pick<HearingView, 'speeches'>): Floor {
  const started = speeches
    .filter(speech => speech.started_at)
    .sort((a, b) => a.started_at!.localeCompare(b.started_at!))
  let lastSide = started.filter(({ side }) => side in OPPOSITE_SIDE).pop()?.side
  const queue = speeches.filter(speech => !speech.started_at).sort((a, b) => a.asked_at.localeCompare(b.asked_at))
  const waiting: SpeechView[] = []
  const eligibleNow = (): SpeechView[] => {
    const mustSwitchSides = !!lastSide && queue.some(({ side }) => side === OPPOSITE_SIDE[lastSide!])
    return queue.filter(({ side }) => !mustSwitchSides || side !== lastSide)
  }
  const eligible = eligibleNow()
  while (queue.length) {
    const next = eligibleNow()[0]!
    queue.splice(queue.indexOf(next), 1)
    waiting.push(next)
    if (next.side in OPPOSITE_SIDE) lastSide = next.side
  }
  return { speaking: started.find(speech => !speech.ended_at), waiting, eligible }
}

/** Return a speech's remaining time, negative once it is over. Pauses do not count. */
export function remainingSpeechMs(
  { started_at, paused_at, paused_s = 0 }: SpeechView,
  minutes: number,
  now: number,
): number {
  const endsAt = Date.parse(started_at!) + minutes * MINUTE_MS + paused_s * SECOND_MS
  return endsAt - (paused_at ? Date.parse(paused_at) : now)
}

/** Format a duration as `4:05`. */
export function formatCountdown(ms: number): string {
  const seconds = Math.max(0, Math.ceil(ms / SECOND_MS))
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`
}
