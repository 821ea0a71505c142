import { afterEach, expect, test, vi } from 'vitest'
import { effectScope, shallowRef } from 'vue'
import { callAs } from '../src/api/call'
import type { Query } from '../src/api/query'
import type { Slips, VoteView } from '../src/api/types'
import { useSlipQueue } from '../src/desk/decisions/papers/slipEntry'
import { erase, localKeys } from '../src/storage/store'
import { fakeServer, json } from './server'
import { waitFor } from './waiting'

const slips = { data: shallowRef(null), refresh: async () => {} } as Query<Slips>
const ruling = { number: 7, typed: '2', choice: ['no'], scan: new File(['scan'], '7.jpg'), resolves: true }
const stored = (count: number) => waitFor(async () => expect(await localKeys('slip ')).toHaveLength(count))

/** Open the page anew: the timers of the last one have ended with it. */
async function openPage(clerk = 'anna', steps: object[] = []) {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] }).clearAllTimers()
  callAs(clerk)
  const page = effectScope().run(() => useSlipQueue({ vote_id: 'v', steps } as VoteView, slips))!
  await page.restored
  return page
}
afterEach(async () => {
  vi.useRealTimers()
  await erase([], await localKeys('slip '))
})

test('a ruling outlasts its window, and is sent under the same key for its own clerk', async () => {
  const { received } = fakeServer(() => json({}))
  const first = await openPage()
  first.enter(ruling)
  await stored(1)
  expect((await openPage('ben')).lines.value).toEqual([])
  await openPage()
  await stored(0)
  const body = { number: 7, choice: ['no'], scan_sha256: expect.stringMatching(/^\w{64}$/) }
  expect(received).toMatchObject([{ path: '/votes/v/slips/resolutions', key: first.lines.value[0]!.key, body }])
})

test('a slip that was taken back, or typed before a recount, is not sent later', async () => {
  const first = await openPage()
  first.enter(ruling)
  await stored(1)
  first.takeBack()
  await stored(0)
  first.enter(ruling)
  await stored(1)
  expect((await openPage('anna', [{ step: 'recount' }])).lines.value).toEqual([])
})
