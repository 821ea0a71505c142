import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { effectScope, type EffectScope } from 'vue'
import { signedOut } from '../src/api/call'
import { setOverviewListener, startLiveUpdates } from '../src/api/live'
import { useCustomQuery, useQuery } from '../src/api/query'
import { uuid } from '../src/lib/uuid'

const { call } = vi.hoisted(() => ({ call: vi.fn(async (_address: string): Promise<object> => ({})) }))
vi.mock('../src/api/call', async original => ({ ...(await original<object>()), call }))

type Answer = 'open' | 'refuse' | 'hold back'
let answer: Answer
let streams: FakeStream[]
let page: EffectScope
const readAccount = vi.fn()

class FakeStream extends EventTarget {
  readonly CLOSED = 2
  readyState = 0
  onopen = (): void => {}
  onerror = (): void => {}
  onmessage = (_event: { data: string }): void => {}

  constructor() {
    super()
    streams.push(this)
    if (answer !== 'hold back') setTimeout(() => (answer === 'open' ? this.open() : this.fail(this.CLOSED)))
  }

  open(): void {
    if (this.readyState === this.CLOSED) return
    this.readyState = 1
    this.onopen()
  }

  fail(state: number): void {
    this.readyState = state
    this.onerror()
  }

  close(): void {
    this.readyState = this.CLOSED
  }
}

const wait = (seconds: number) => vi.advanceTimersByTimeAsync(seconds * 1000)
const countReads = () => call.mock.calls.length

/** Open a page that once had a stream, and whose next one gets this answer. */
async function openPage(path: string, next: Answer): Promise<void> {
  history.replaceState(null, '', path)
  startLiveUpdates(readAccount)
  for (answer of ['open', next] as const) {
    setOverviewListener(null)
    await wait(2)
    if (answer === 'open') vi.clearAllMocks()
  }
}

beforeEach(() => {
  vi.useFakeTimers()
  vi.stubGlobal('EventSource', FakeStream)
  vi.spyOn(Math, 'random').mockReturnValue(0.5)
  signedOut.value = false
  answer = 'open'
  streams = []
  page = effectScope()
  page.run(() => useQuery(() => '/desks/dangers'))
})
afterEach(() => {
  page.stop()
  vi.useRealTimers()
  vi.restoreAllMocks()
})

test('a page with a stream asks nothing', async () => {
  await openPage('/', 'open')
  await wait(3600)
  expect(countReads()).toBe(0)
})

test.each(['refuse', 'hold back'] as const)('a desk reads every minute if servers %s its stream', async how => {
  await openPage('/desk/todos', how)
  await wait(30)
  expect(countReads()).toBe(1)
  await wait(600)
  expect(countReads()).toBe(11)
  expect(streams.filter(each => each.readyState !== each.CLOSED).length).toBeLessThan(2)
})

test('a phone without a stream reads less and less often, down to every eight minutes', async () => {
  await openPage('/', 'refuse')
  await wait(30 + 60 + 120 + 240)
  expect(countReads()).toBe(4)
  await wait(3 * 480)
  expect(countReads()).toBe(7)
})

test('a page stops asking when it gets a stream again', async () => {
  await openPage('/', 'refuse')
  answer = 'open'
  await wait(35)
  const reads = countReads()
  await wait(3600)
  expect([reads > 0, countReads()]).toEqual([true, reads])
})

test('a refusal reads the account, and a page that is signed out reads nothing more', async () => {
  await openPage('/', 'refuse')
  expect(readAccount).toHaveBeenCalledOnce()
  signedOut.value = true
  await wait(3600)
  expect([countReads(), readAccount.mock.calls.length]).toEqual([0, 1])
})

test('a page reads again after a break, but not after an end that was announced', async () => {
  await openPage('/', 'open')
  const stream = streams.slice(-1)[0]!
  const comeBack = async () => {
    stream.fail(0)
    stream.open()
    await wait(5)
  }
  stream.dispatchEvent(new Event('ending'))
  await comeBack()
  expect([countReads(), readAccount.mock.calls.length]).toEqual([0, 1])
  await comeBack()
  expect(countReads()).toBe(1)
})

const [CASE, ORDER, MAIN_CASE, VOTE, OTHER] = [uuid(), uuid(), uuid(), uuid(), uuid()]
const LISTS = ['/desks/dangers', '/something-new', `/department/orders/${ORDER}/notes`]
const OF_CASE = [`/cases/${CASE}`, `/cases/${CASE}/timeline`]
const OF_ORDER = [`/department/orders/${ORDER}`, `/department/orders/${ORDER}/drafts`]
const OF_VOTES = ['/votes?limit=20', `/votes/${VOTE}`]
const ADDRESSES = [...LISTS, ...OF_CASE, ...OF_ORDER, ...OF_VOTES, '/reference/departments']

/** Open a desk with all these addresses, and so with the dangers twice. Return its stream. */
async function openDesk(): Promise<FakeStream> {
  const answers = { [OF_CASE[0]!]: { merged_into: MAIN_CASE }, [OF_ORDER[0]!]: { case_id: CASE } }
  call.mockImplementation(async address => answers[address] ?? {})
  page.run(() => ADDRESSES.forEach(address => useCustomQuery(() => address, { canWait: LISTS.includes(address) })))
  await openPage('/desk', 'open')
  return streams.slice(-1)[0]!
}

const listReads = () => call.mock.calls.map(([address]) => address).sort()

test.each([
  ['another case', 'message', { case_id: OTHER, order_id: null }, LISTS],
  ['the open case', 'message', { case_id: CASE }, [...LISTS, ...OF_CASE, ...OF_ORDER]],
  ['the case into which it was merged', 'message', { case_id: MAIN_CASE }, [...LISTS, ...OF_CASE]],
  ['a decision', 'decision', { decision_id: OTHER }, [...LISTS, ...OF_VOTES]],
  ['anything', 'told', {}, ADDRESSES],
])('after two changes of %s, a page reads once what may differ', async (_what, name, change, expected) => {
  const stream = await openDesk()
  const event = new MessageEvent(name, { data: JSON.stringify(change) })
  for (const pause of [0.1, 10]) {
    if (name === 'message') stream.onmessage(event)
    else stream.dispatchEvent(event)
    await wait(pause)
  }
  expect(listReads()).toEqual([...expected].sort())
})

test('while reports keep coming, the lists are read each second, and once more at the end', async () => {
  const stream = await openDesk()
  for (let sent = 0; sent < 20; sent += 1) {
    stream.onmessage({ data: JSON.stringify({ case_id: uuid() }) })
    await wait(0.25)
  }
  await wait(10)
  expect(listReads()).toEqual(LISTS.flatMap(address => Array(6).fill(address)).sort())
})
