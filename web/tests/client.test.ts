import { describe, expect, test, vi } from 'vitest'
import { useAction } from '../src/api/action'
import { callAs, Problem, signedOut, Unreachable } from '../src/api/call'
import { api } from '../src/api/client'
import { readPages } from '../src/api/listQuery'
import { url } from '../src/api/routes'
import { words } from '../src/words/words'
import { fakeServer, json, offline, refusal } from './server'

describe('url', () => {
  test('escapes parameters', () => {
    expect(url('/me/filters/{name}', { name: '东/西?' })).toBe('/me/filters/%E4%B8%9C%2F%E8%A5%BF%3F')
    expect(url('/cases', { street: 'a&b=c' })).toBe('/cases?street=a%26b%3Dc')
  })

  test('leaves out absent parameters, but not false ones', () => {
    expect(url('/cases', { state: null, grid: undefined })).toBe('/cases')
    expect(url('/cases', { confidential: false, limit: 0 })).toBe('/cases?confidential=false&limit=0')
  })

  test('takes only the id from a view with personal data', () => {
    const person = { person_id: 'p1', name: '王芳' }
    expect(url('/people/{person_id}', person)).toBe('/people/p1')
  })
})

describe('a request', () => {
  test('carries its method, key, account and body', async () => {
    const server = fakeServer(() => json({ note_id: 'n1' }, 201))
    callAs('anna')
    const receipt = await api.post(url('/cases/{case_id}/notes', { case_id: 'c1' }), { text: 'hello' })
    expect(receipt).toEqual({ note_id: 'n1' })
    expect(server.received).toEqual([
      {
        method: 'POST',
        path: '/cases/c1/notes',
        key: expect.stringMatching(/^[0-9a-f-]{36}$/),
        account: 'anna',
        body: { text: 'hello' },
      },
    ])
  })

  test('tells a refusal from a missing answer', async () => {
    const server = fakeServer(() => refusal(403, 'forbidden'))
    await expect(api.get('/me')).rejects.toMatchObject({ status: 403, code: 'forbidden' })
    server.handler = offline
    await expect(api.get('/me')).rejects.toBeInstanceOf(Unreachable)
  })

  test('to a public path does not hide that the session has ended', async () => {
    fakeServer(({ path }) => (path === '/me' ? refusal(401, 'unauthenticated') : json({})))
    callAs('anna')
    await api.get('/me').catch(() => {})
    await api.get('/reference/categories')
    expect(signedOut.value).toBe(true)
    await api.get('/desks/todos')
    expect(signedOut.value).toBe(false)
  })

  test('for a long list follows the cursor', async () => {
    const server = fakeServer(({ path }) =>
      json({ items: Array(path.includes('cursor') ? 30 : 100).fill({}), next_cursor: 'next' }),
    )
    expect((await readPages(url('/cases', { mine: true, limit: 130 }))).items).toHaveLength(130)
    expect(server.received.map(({ path }) => path)).toEqual([
      '/cases?mine=true&limit=100',
      '/cases?mine=true&limit=30&cursor=next',
    ])
  })

  test.each([
    ['the same key after no answer', offline, 1],
    ['the same key after a time-out', () => refusal(504, 'timeout'), 1],
    ['a new key after a refusal', () => refusal(409, 'conflict'), 2],
  ])('for a step is repeated with %s', async (name, failure, keys) => {
    const server = fakeServer(failure)
    const step = () => api.post(url('/cases/{case_id}/archive', { case_id: name }), {}).catch(() => {})
    await step()
    await step()
    expect(new Set(server.received.map(({ key }) => key)).size).toBe(keys)
  })
})

describe('useAction', () => {
  const deferred = () => {
    let finish = (): void => {}
    return { promise: new Promise<void>(resolve => (finish = resolve)), finish }
  }

  test("shows the server's title and explanation until the next run", async () => {
    fakeServer(() => refusal(422, 'too_short', 'Line 3 is empty.'))
    const sending = useAction()
    await sending.run(() => api.get('/me'))
    expect(sending).toMatchObject({ busy: false, error: 'Title of too_short. Line 3 is empty.' })
    await sending.run(() => {})
    expect(sending.error).toBe('')
  })

  test('says something about an error without a message', async () => {
    const sending = useAction()
    await sending.run(() => Promise.reject(new Error()))
    expect(sending.error).toBe(words.unreachable)
  })

  test('lets a page add to the message', async () => {
    const sending = useAction()
    await sending.run(
      () => Promise.reject(new Problem(409, 'conflict', 'No.')),
      () => (sending.error += ' Count again.'),
    )
    expect(sending.error).toBe('No. Count again.')
  })

  test('ignores a second tap', async () => {
    const [sending, first, second] = [useAction(), deferred(), vi.fn()]
    const running = sending.run(() => first.promise)
    await sending.run(second)
    expect([sending.busy, second.mock.calls.length]).toEqual([true, 0])
    first.finish()
    await running
    expect(sending.busy).toBe(false)
  })

  test('stays busy until the last concurrent action has ended', async () => {
    const [loading, first, second] = [useAction({ concurrent: true }), deferred(), vi.fn()]
    const running = loading.run(() => first.promise)
    await loading.run(second)
    expect([loading.busy, second.mock.calls.length]).toEqual([true, 1])
    first.finish()
    await running
    expect(loading.busy).toBe(false)
  })
})
