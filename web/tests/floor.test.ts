import { expect, test } from 'vitest'
import type { SpeechView } from '../src/api/types'
import { speakingOrder } from '../src/desk/decisions/hearing/floor'

const speech = (seat: number, side: SpeechView['side'], more: Partial<SpeechView> = {}) =>
  ({ seat, side, asked_at: `09:0${seat}`, started_at: null, ended_at: null, ...more }) as SpeechView
const order = (...speeches: SpeechView[]) =>
  speakingOrder({ speeches: Object.freeze(speeches) as SpeechView[] }).waiting.map(({ seat }) => seat)

test('the sides take turns, each in the order of asking', () => {
  expect(order(speech(3, 'against'), speech(2, 'for'), speech(1, 'for'))).toEqual([1, 3, 2])
})

test('the turn follows the last speaker who took a side', () => {
  const earlier = [
    speech(2, 'for', { started_at: '10:05', ended_at: '10:09' }),
    speech(1, 'against', { started_at: '10:00', ended_at: '10:04' }),
    speech(3, 'neutral', { started_at: '10:10' }),
  ]
  expect(order(...earlier, speech(4, 'for'), speech(5, 'against'))).toEqual([5, 4])
  expect(speakingOrder({ speeches: earlier }).speaking?.seat).toBe(3)
})
