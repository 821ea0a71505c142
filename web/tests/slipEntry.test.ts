import { expect, onTestFinished, test, vi } from 'vitest'
import { effectScope, shallowRef } from 'vue'
import type { Query } from '../src/api/query'
import type { Slips, VoteView } from '../src/api/types'
import { useSlipQueue } from '../src/desk/decisions/papers/slipEntry'

vi.mock('../src/api/client', () => ({ postWithKey: async () => ({}) }))

test('the last slip is sent although the counts are slow to load', async () => {
  vi.useFakeTimers()
  onTestFinished(() => void vi.useRealTimers())
  const slips = { data: shallowRef(null), refresh: () => new Promise(done => setTimeout(done, 5000)) }
  const vote = { vote_id: 'v', steps: [] as object[] } as VoteView
  const { enter, lines } = effectScope().run(() => useSlipQueue(vote, slips as Query<Slips>))!
  enter({ number: 1, typed: '1', choice: ['yes'], scan: undefined, resolves: false })
  await vi.advanceTimersByTimeAsync(60_000)
  expect(lines.value[0]!.state).toBe('sent')
})

test('a slip that two clerks have read differently goes to a third, and not to either of them', () => {
  const items = [
    { number: 1, stage: 'disputed', mine: false, entries: [] },
    { number: 2, stage: 'disputed', mine: true, entries: [] },
    { number: 3, stage: 'entered_once', mine: false },
    { number: 4, stage: 'entered_once', mine: true },
  ]
  const slips = { data: shallowRef({ items, handed_in: 5 }) } as unknown as Query<Slips>
  const vote = { vote_id: 'w', steps: [] as object[] } as VoteView
  const { disputedSlips, remainingNumbers } = effectScope().run(() => useSlipQueue(vote, slips))!
  expect([disputedSlips.value.map(({ number }) => number), remainingNumbers.value]).toEqual([[1], [3, 5]])
})
