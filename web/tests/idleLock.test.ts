import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { effectScope, type EffectScope, type Ref } from 'vue'
import { call, callAs, isLocked, signedOut } from '../src/api/call'
import { flushOutbox } from '../src/outbox/outbox'
import { useIdleLock } from '../src/signin/lock/idleLock'
import { fakeServer, json, offline, refusal } from './server'

vi.mock('../src/outbox/outbox', () => ({ flushOutbox: vi.fn() }))
vi.mock('../src/session/erasure', () => ({ eraseCopies: vi.fn() }))

const IDLE_S = 120
let locksAt: number
let server: ReturnType<typeof fakeServer>
let scope: EffectScope
let dangers: Ref<number | null>

const wait = (seconds: number) => vi.advanceTimersByTimeAsync(seconds * 1000)
const pressKeys = () => dispatchEvent(new Event('keydown'))
const postpone = () => (locksAt = Date.now() + IDLE_S * 1000)

beforeEach(async () => {
  vi.useFakeTimers()
  vi.clearAllMocks()
  localStorage.clear()
  callAs('dispatcher')
  isLocked.value = false
  postpone()
  server = fakeServer(({ method }) => {
    if (method === 'PUT' && locksAt > Date.now()) postpone()
    const leftS = Math.max(0, Math.ceil((locksAt - Date.now()) / 1000))
    return json({ locks_in_s: leftS, idle_limit_s: IDLE_S, dangers: leftS ? 0 : 2 })
  })
  scope = effectScope()
  dangers = scope.run(useIdleLock)!.dangers
  await wait(1)
})
afterEach(() => {
  scope.stop()
  vi.useRealTimers()
})

test.each([true, false])('typing keeps a desk open and a pause locks it (online: %s)', async isOnline => {
  if (!isOnline) server.handler = offline
  await wait(100)
  pressKeys()
  await wait(100)
  expect(isLocked.value).toBe(false)
  await wait(30)
  pressKeys()
  await wait(10)
  expect([isLocked.value, dangers.value]).toEqual([true, isOnline ? 2 : null])
})

test('signing in again in another tab opens this one, which sends its queued work', async () => {
  await wait(130)
  postpone()
  await wait(6)
  expect(isLocked.value).toBe(false)
  expect(flushOutbox).toHaveBeenCalledOnce()
})

test('the sign-in of somebody else does not open it', async () => {
  await wait(130)
  server.handler = () => refusal(401, 'unauthenticated')
  localStorage.clear()
  await wait(6)
  expect(isLocked.value).toBe(true)
})

test('a lock does not end the session, which would discard what is only in memory', async () => {
  server.handler = () => json({ code: 'unauthenticated', fields: { locked: true } }, 401)
  await call('/cases').catch(() => {})
  expect([isLocked.value, signedOut.value]).toEqual([true, false])
})
