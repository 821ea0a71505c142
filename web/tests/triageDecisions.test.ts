import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { enqueueDecisions, pendingDecisions, undo, type TriageStep } from '../src/case/centre/triageDecisions'
import { fakeServer, json, offline } from './server'

beforeEach(() => void vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'Date'] }))
afterEach(async () => {
  fakeServer(() => json({ version: 2 }))
  await pass(10)
  vi.useRealTimers()
})

const pass = (seconds: number) => vi.advanceTimersByTimeAsync(seconds * 1000)
const decide = (caseId: string, isUrgent = false, step: TriageStep = 'classification') =>
  enqueueDecisions([{ caseId, number: caseId, version: 1, step, body: {}, isUrgent }])

function watchServer(answer: (caseId: string) => Response | Promise<Response> = () => json({ version: 2 })) {
  const { received } = fakeServer(({ path }) => answer(path.split('/')[2]!))
  return () => received.map(({ path }) => path.split('/')[2]).join('')
}

test('each decision is sent five seconds after it was made, whatever follows it', async () => {
  const sent = watchServer()
  decide('a')
  await pass(3)
  decide('b')
  await pass(1.9)
  expect(sent()).toBe('')
  await pass(0.1)
  expect(sent()).toBe('a')
  await pass(3)
  expect(sent()).toBe('ab')
})

test('a decision that is undone is never sent', async () => {
  const sent = watchServer()
  decide('a')
  await pass(4)
  undo()
  await pass(10)
  expect(sent()).toBe('')
})

test('a decision that has to be retried does not delay the next', async () => {
  const sent = watchServer(id => (id === 'a' ? offline() : json({ version: 2 })))
  decide('a')
  await pass(1)
  decide('b')
  await pass(5)
  expect(sent()).toBe('ab')
  await pass(4)
  expect(sent()).toBe('aba')
})

test('a danger does not wait behind slow requests', async () => {
  const sent = watchServer(() => new Promise(resolve => setTimeout(() => resolve(json({ version: 2 })), 2000)))
  for (const id of 'abcde') decide(id)
  await pass(5)
  decide('X', true)
  expect(sent()).toBe('abcdX')
})

test('closing the tab sends every decision in a request that outlives it', () => {
  const sent = watchServer()
  const fetch = vi.spyOn(globalThis, 'fetch')
  for (const id of 'abcdef') decide(id)
  dispatchEvent(new Event('pagehide'))
  expect(sent()).toBe('abcdef')
  expect(fetch.mock.calls.map(([, options]) => options!.keepalive)).toEqual(Array(6).fill(true))
})

test('a report that is refused just after its danger was dismissed has the version after the dismissal', async () => {
  watchServer()
  const fetch = vi.spyOn(globalThis, 'fetch')
  decide('a', false, 'danger/dismissal')
  decide('a', false, 'refusal')
  await pass(6)
  expect(fetch.mock.calls.map(([, options]) => new Headers(options!.headers).get('If-Match'))).toEqual(['"v1"', '"v2"'])
  expect(pendingDecisions.size).toBe(0)
})

test('the browser asks before it closes a tab whose decision is not stored yet', async () => {
  watchServer()
  const mayClose = () => dispatchEvent(new Event('beforeunload', { cancelable: true }))
  decide('a')
  expect(mayClose()).toBe(false)
  await vi.waitFor(() => expect(mayClose()).toBe(true))
})
