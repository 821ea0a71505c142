import { IDBFactory } from 'fake-indexeddb'
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { effectScope, shallowRef } from 'vue'
import { url, type Target } from '../src/api/routes'
import { fakeServer, json, offline, refusal, type Received } from './server'

const HOUR_MS = 3_600_000
const [CASE, ORDER] = [{ case_id: 'c1', is_private: false }, { order_id: 'o1' }]
/** An order that came without its case's excerpt has no `is_private`. */
const PRIVATE = { case_id: 'p', version: 1, asks_you: true, excerpt: 'secret', address: 'secret', category: 'secret' }

vi.mock('../src/media/photo', () => ({ fetchResized: async (address: string) => `reduced ${address}` }))

/** A grid with a check, a danger, a private matter, and two households of which one is due. */
function district() {
  const state = { version: 1, due: 'due', photo: 'before', isPrivate: false }
  const list = (...items: object[]) => ({ items, names: { secret: { zh: 'secret' } }, next_cursor: null })
  const own = () => ({ ...CASE, version: state.version, is_private: state.isPrivate })
  const answers = (): Record<string, object> => ({
    '/cases': list({ ...CASE, case_id: 'gas', version: 1, danger: true, grid: 'g1' }, { ...PRIVATE, is_private: true }),
    '/desks/checks': list(own(), { ...PRIVATE, is_private: true }),
    '/department/orders': list({ ...ORDER, ...own() }, { ...PRIVATE, order_id: 'p' }),
    '/cases/search': list(PRIVATE),
    '/cases/p': PRIVATE,
    '/department/orders/p': PRIVATE,
    '/cases/c1/evidence': { items: [{ media_id: state.photo, kind: 'photo', stage: 'report', url: state.photo }] },
    '/department/orders/o1/evidence': { items: [{ media_id: 'm', kind: 'photo', stage: 'report', url: state.photo }] },
    '/round': {
      items: [
        { kind: 'visit', household: state.due },
        { kind: 'promise', about: 'secret', confidential: true },
      ],
    },
    '/round/canvasses': { items: [] },
    '/round/homes': {
      items: ['due', 'other'].map(code => ({ code, name_zh: `${code} flat`, visits: `${code} visits` })),
    },
    '/round/people': { households: { due: [{ name: 'due name' }], other: [{ name: 'other name' }] } },
    '/diary': {
      items: ['due', 'other'].map(household => ({ entry_id: household, household, heard: `${household} words` })),
    },
  })
  const server = fakeServer(({ path }: Received) =>
    json(answers()[path.split('?')[0]!] ?? { path, version: state.version }),
  )
  return { state, server }
}

async function idle(): Promise<void> {
  for (let turn = 0; turn < 100; turn++) await new Promise(resolve => setImmediate(resolve))
}
declare function setImmediate(callback: (value?: unknown) => void): void

async function openPage() {
  vi.resetModules()
  const { useQuery } = await import('../src/api/query')
  const { loadLocal, localKeys } = await import('../src/storage/store')
  ;(await import('../src/api/call')).callAs('anna')
  return {
    ...(await import('../src/phone/prefetch')),
    async read(address: () => Target<'get'>) {
      const reading = effectScope().run(() => useQuery(address))!
      await idle()
      return reading
    },
    stored: async () => JSON.stringify(await Promise.all((await localKeys('')).map(name => loadLocal(name)))),
  }
}

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'Date'] })
  vi.stubGlobal('indexedDB', new IDBFactory())
})
afterEach(() => void vi.useRealTimers())

test.each([
  [true, url('/cases/{case_id}', CASE)],
  [true, url('/cases/{case_id}/timeline', CASE)],
  [true, url('/cases', { live_danger: true, order: 'due', limit: 20 })],
  [true, url('/cases/{case_id}', { case_id: 'gas' })],
  [true, url('/cases/{case_id}/notes', { case_id: 'gas' })],
  [true, url('/offices/{code}', { code: 'g1' })],
  [true, '/district' as const],
  [true, '/round/homes' as const],
  [true, '/round/canvasses' as const],
  [true, url('/cases', { mine: true, limit: 20 })],
  [false, url('/department/orders/{order_id}', ORDER)],
])("the day's work opens without a network and without having been opened (%s, %s)", async (isWorker, address) => {
  const { server } = district()
  await (await openPage()).prefetchDay(isWorker)
  server.handler = offline
  expect((await (await openPage()).read(() => address)).data.value).not.toBeNull()
})

test('a query stores nothing unless it asks for that, and a list never stores a search', async () => {
  district()
  const page = await openPage()
  const { searchUrl, useListQuery } = await import('../src/api/listQuery')
  const search = effectScope().run(() => useListQuery(searchUrl('/cases', '王芳'), 20, { stored: all => all }))!
  const { data } = await page.read(() => url('/cases/{case_id}', PRIVATE))
  expect([data.value, search.error.value]).toEqual([PRIVATE, null])
  expect(await page.stored()).toBe('[]')
})

test.each([true, false])("the day's lists count a private matter, and nothing says what it is (%s)", async isWorker => {
  district()
  const page = await openPage()
  await page.prefetchDay(isWorker)
  expect(await page.stored()).toContain('"case_id":"p"')
  expect(await page.stored()).not.toContain('secret')
})

test.each([true, false])(
  'the page and the photos of a case that has become private are deleted (%s)',
  async isWorker => {
    const { state } = district()
    const page = await openPage()
    await page.prefetchDay(isWorker)
    expect(await page.stored()).toContain('/cases/c1/timeline')
    state.isPrivate = true
    vi.setSystemTime(Date.now() + HOUR_MS / 2)
    await page.prefetchDay(isWorker)
    expect(await page.stored()).not.toMatch(/\/c1|\/o1|reduced/)
  },
)

test('a check is fetched again only when it has changed', async () => {
  const { server, state } = district()
  const page = await openPage()
  const fetched = () => server.received.filter(({ path }) => path === '/cases/c1').length
  const counts = []
  for (const version of [1, 1, 2]) {
    state.version = version
    await page.prefetchCases([{ ...CASE, version }] as never)
    counts.push(fetched())
  }
  expect(counts).toEqual([1, 1, 2])
})

test.each([true, false])("the photos of the day's work are kept, and expire with it (%s)", async isWorker => {
  district()
  const page = await openPage()
  await page.prefetchDay(isWorker)
  expect(await page.stored()).toContain('reduced before')
  vi.setSystemTime(Date.now() + 73 * HOUR_MS)
  await (await import('../src/api/copies')).eraseExpiredCopies()
  expect(await page.stored()).not.toContain('reduced')
})

test('a photo that is no longer listed is deleted', async () => {
  const { state } = district()
  const page = await openPage()
  await page.prefetchDay(true)
  Object.assign(state, { version: 2, photo: 'after' })
  vi.setSystemTime(Date.now() + HOUR_MS / 2)
  await page.prefetchDay(true)
  expect((await page.stored()).match(/reduced \w+/g)).toEqual(['reduced after'])
})

test('the diary has the entries of the households that are due without having been opened', async () => {
  district()
  await (await openPage()).prefetchDay(true)
  const { loadCachedDiary } = await import('../src/place/offlineLedger')
  expect((await loadCachedDiary()).map(({ heard }) => heard)).toEqual(['due words'])
})

test('of a household that is not due, or no longer, only the address is stored', async () => {
  const { state } = district()
  const page = await openPage()
  const storedOf = async (code: string) => {
    const stored = await page.stored()
    return ['flat', 'visits', 'name', 'words'].filter(each => stored.includes(`${code} ${each}`))
  }
  await page.prefetchDay(true)
  expect([await storedOf('due'), await storedOf('other')]).toEqual([['flat', 'visits', 'name', 'words'], ['flat']])
  state.due = 'other'
  vi.setSystemTime(Date.now() + HOUR_MS / 2)
  await page.prefetchDay(true)
  expect(await storedOf('due')).toEqual(['flat'])
})

test.each([
  [71, true],
  [73, false],
])('after %i hours without a network a copy is there: %s', async (hours, isThere) => {
  const { server } = district()
  await (await openPage()).prefetchDay(true)
  server.handler = offline
  vi.setSystemTime(Date.now() + hours * HOUR_MS)
  const page = await openPage()
  expect(!!(await page.read(() => '/round')).data.value).toBe(isThere)
  expect((await page.stored()).includes('due name')).toBe(isThere)
})

test('a line that neither answers nor fails shows the copy after some seconds', async () => {
  const { server } = district()
  await (await openPage()).prefetchDay(true)
  server.handler = () => new Promise(() => {})
  const { data } = await (await openPage()).read(() => '/round')
  await vi.advanceTimersByTimeAsync(5000)
  await idle()
  expect(data.value).not.toBeNull()
})

test("without a network one household's entries are not shown for another", async () => {
  const { server } = district()
  const household = shallowRef('due')
  const { data } = await (await openPage()).read(() => url('/diary', { household: household.value }))
  server.handler = offline
  household.value = 'other'
  await idle()
  expect(data.value).toBeNull()
})

test('what one may no longer see does not come back without a network', async () => {
  const { server } = district()
  await (await openPage()).prefetchDay(true)
  const { refresh } = await (await openPage()).read(() => '/round')
  server.handler = () => refusal(403, 'forbidden')
  await refresh()
  server.handler = offline
  expect((await (await openPage()).read(() => '/round')).data.value).toBeNull()
})
