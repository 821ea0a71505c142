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
