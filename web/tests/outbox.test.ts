import { IDBDatabase, IDBFactory, IDBObjectStore } from 'fake-indexeddb'
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { effectScope } from 'vue'
import { url } from '../src/api/routes'
import type { Form } from '../src/forms/form'
import type { Submission } from '../src/outbox/outbox'
import type { MediaFile } from '../src/storage/store'
import { fakeServer, json, offline, refusal, type Received } from './server'

type ReportOptions = Partial<Omit<Submission<'/cases'>, 'draft'>> & { draft?: Form<object> }

const CASE = '00000000-0000-4000-8000-000000000001'
const accept = ({ path }: Received) =>
  json(path === '/media' ? { media_id: 'm1' } : { case_id: CASE, number: 'N1' }, 201)
const photo = () => ({ key: 'photo', type: 'image/jpeg', preview: '', size: 3, bytes: new ArrayBuffer(3) }) as MediaFile

/** Load the page anew. Only what is in IndexedDB survives. */
async function openPage(account = 'anna') {
  vi.clearAllTimers()
  vi.resetModules()
  const outbox = await import('../src/outbox/outbox')
  const editing = await import('../src/outbox/editing')
  const { unseenSince } = await import('../src/outbox/unseen')
  const store = await import('../src/storage/store')
  const { useForm } = await import('../src/forms/form')
  const { reopenDraft } = await import('../src/forms/draftStorage')
  ;(await import('../src/api/call')).callAs(account)
  await import('../src/app/offline')
  await import('../src/outbox/recovery')
  await outbox.openOutbox(account)
  await outbox.flushOutbox()
  return {
    ...outbox,
    ...editing,
    unseenSince,
    store,
    draft: () => effectScope().run(() => useForm({ draft: 'report', initial: { text: '' } }))!,
    /** Open the form of the newest entry, as its button for corrections does. */
    async edit() {
      const entry = outbox.entries.value.find(({ form }) => form)!
      await editing.pauseEntry(entry)
      history.replaceState(await reopenDraft(entry.form!, entry.key), '')
      const form = effectScope().run(() => useForm({ draft: 'report', initial: { text: '' } }))!
      history.replaceState(null, '')
      await idle()
      return form
    },
    states: () => outbox.entries.value.map(({ state }) => state),
    /** Keep a report, and wait for the one try that this starts. */
    async report(text: string, { draft, ...more }: ReportOptions = {}) {
      vi.setSystemTime(Date.now() + 10)
      await (draft ?? outbox).enqueue({
        kind: 'report',
        path: '/cases',
        title: text,
        body: { text, channel: 'app' },
        ...more,
      })
      await idle()
    },
  }
}

/** Let IndexedDB and the network finish what they have begun, without moving the clock. */
async function idle(): Promise<void> {
  for (let turn = 0; turn < 200; turn++) await new Promise(resolve => setImmediate(resolve))
}
declare function setImmediate(callback: (value?: unknown) => void): void

async function wait(seconds: number): Promise<void> {
  await vi.advanceTimersByTimeAsync(seconds * 1000)
  await idle()
}

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'Date'] })
  vi.stubGlobal('indexedDB', new IDBFactory())
  // Pages of earlier tests must not hear this one.
  vi.stubGlobal('self', {})
  localStorage.clear()
  sessionStorage.clear()
  history.replaceState(null, '', '/form')
})
afterEach(() => void vi.useRealTimers())

test('a report is sent once and gets its number', async () => {
  const server = fakeServer(accept)
  const page = await openPage()
  await page.report('a leak')
  await page.flushOutbox()
  expect(server.received).toMatchObject([{ method: 'POST', path: '/cases', body: { text: 'a leak' } }])
  expect(page.entries.value).toMatchObject([{ state: 'arrived', number: 'N1', caseId: CASE }])
})

test('a report survives a restart, and its repeat is the same to the letter', async () => {
  const server = fakeServer(offline)
  await (await openPage()).report('a leak', { times: { occurred_at: Date.now() } })
  server.handler = accept
  server.clockBehindMs = 3_600_000
  expect((await openPage()).states()).toEqual(['arrived'])
  expect(server.received).toHaveLength(2)
  expect(server.received[1]).toEqual(server.received[0])
})

test("times are sent by the server's clock", async () => {
  const server = fakeServer(accept)
  server.clockBehindMs = 3_600_000
  const occurredAt = Date.now()
  await (await openPage()).report('a leak', { times: { occurred_at: occurredAt } })
  expect(server.received[0]?.body).toMatchObject({ occurred_at: new Date(occurredAt - 3_600_000).toISOString() })
})

test('without a network the pauses between tries double', async () => {
  vi.spyOn(Math, 'random').mockReturnValue(0)
  const server = fakeServer(offline)
  const page = await openPage()
  await page.report('a leak')
  expect(page.connection.value).toBe('unreachable')
  const tries = []
  for (const seconds of [4, 1, 9, 1]) {
    await wait(seconds)
    tries.push(server.received.length)
  }
  expect(tries).toEqual([1, 2, 2, 3])
})

test("a refusal is kept with the server's explanation and not sent again", async () => {
  const server = fakeServer(() => refusal(422, 'unknown_grid', 'The grid has ended.'))
  const page = await openPage()
  await page.report('a leak')
  await page.flushOutbox()
  expect(page.refused.value).toMatchObject([{ problem: { code: 'unknown_grid', detail: 'The grid has ended.' } }])
  expect(server.received).toHaveLength(1)
})

test.each([
  ['an ended session', () => refusal(401, 'unauthenticated')],
  ['too many requests', () => refusal(429, 'too_many_requests')],
  ['a server that is away', () => refusal(503, 'unavailable')],
  ["a captive portal's page", () => new Response('<html>', { status: 403 })],
])('a report keeps waiting after %s', async (_name, answer) => {
  fakeServer(answer)
  const page = await openPage()
  await page.report('a leak')
  expect(page.states()).toEqual(['waiting'])
})

test("one person's report is not sent for the next one who signs in", async () => {
  const server = fakeServer(offline)
  await (await openPage('anna')).report('a leak')
  server.handler = accept
  expect((await openPage('ben')).states()).toEqual([])
  expect((await openPage('anna')).states()).toEqual(['arrived'])
  expect(server.received.map(({ account }) => account)).toEqual(['anna', 'anna'])
})

test('a double tap makes one report', async () => {
  const server = fakeServer(accept)
  const page = await openPage()
  const form = page.draft()
  await Promise.all([page.report('a leak', { draft: form }), page.report('a leak', { draft: form })])
  expect(server.received).toHaveLength(1)
})

test('two requests without a form wait side by side, unless they are the same', async () => {
  const server = fakeServer(offline)
  const page = await openPage()
  for (const text of ['a leak', 'a leak', 'a smell']) await page.report(text)
  server.handler = accept
  server.received.length = 0
  await page.flushOutbox()
  expect(server.received.map(({ body }) => body)).toMatchObject([{ text: 'a leak' }, { text: 'a smell' }])
})

test('a photo is sent once, before its report, and then deleted from the device', async () => {
  const server = fakeServer(request => (request.path === '/media' ? accept(request) : offline()))
  const page = await openPage()
  await page.report('a leak', { shots: { evidence: [photo()] } })
  expect(await page.store.loadFileBytes('photo')).toBeDefined()
  server.handler = accept
  await page.flushOutbox()
  expect(server.received.map(({ path }) => path)).toEqual(['/media', '/cases', '/cases'])
  expect(server.received[2]?.body).toMatchObject({ evidence: ['m1'] })
  expect(await page.store.loadFileBytes('photo')).toBeUndefined()
})

test('a photo that the server has deleted while its report waited is sent again', async () => {
  const server = fakeServer(request => (request.path === '/media' ? json({ media_id: 'old' }) : offline()))
  const page = await openPage()
  await page.report('a leak', { shots: { evidence: [photo()] } })
  server.handler = request =>
    JSON.stringify(request.body).includes('old') ? refusal(422, 'unknown_media') : accept(request)
  await page.flushOutbox()
  expect([page.states(), server.received.pop()?.body]).toMatchObject([['arrived'], { evidence: ['m1'] }])
})

test('a video follows its report, to the case that the report has made', async () => {
  const server = fakeServer(accept)
  await (await openPage()).report('a leak', { shots: { evidence: [{ ...photo(), type: 'video/mp4' }] } })
  expect(server.received.map(({ path }) => path)).toEqual(['/cases', '/media', `/cases/${CASE}/evidence`])
})

const refuseFiles = (request: Received) =>
  request.path === '/media' ? refusal(429, 'guest_file_limit') : accept(request)

test("a report goes without the file that is over a guest's limit, which can follow later", async () => {
  const server = fakeServer(refuseFiles)
  const page = await openPage()
  await page.report('a gas leak', { shots: { evidence: [photo()] } })
  expect(server.received.map(({ path }) => path)).toEqual(['/media', '/cases'])
  server.handler = accept
  await page.resumeEntry(page.refused.value[0]!)
  await idle()
  expect(server.received[3]).toMatchObject({ path: `/cases/${CASE}/evidence`, body: { evidence: ['m1'] } })
  expect(page.states()).toEqual(['arrived', 'arrived'])
})

test('an anonymous emergency without words goes without its file, and leaves no picture behind', async () => {
  const server = fakeServer(refuseFiles)
  const page = await openPage()
  const body = { text: '', danger: true, anonymous: true, channel: 'app' } as const
  await page.report('', { body, shots: { evidence: [photo()] } })
  expect(server.received[1]?.body).toMatchObject({ danger: true })
  expect(page.refused.value.map(({ attachments }) => attachments)).toEqual([[]])
})

test('a report that is only a file over the limit keeps it', async () => {
  fakeServer(refuseFiles)
  const page = await openPage()
  await page.report('', { shots: { evidence: [photo()] } })
  expect(page.entries.value).toMatchObject([{ kind: 'report', state: 'refused', attachments: [{ key: 'photo' }] }])
})

test('a spoken report does not go without its recording', async () => {
  let uploads = 0
  const server = fakeServer(request => (uploads++ ? refuseFiles(request) : accept(request)))
  const recording = { ...photo(), key: 'voice', type: 'audio/webm' }
  await (await openPage()).report('', { shots: { evidence: [photo(), recording] } })
  expect(server.received.map(({ path }) => path)).toEqual(['/media', '/media'])
})

test('a video that is all of a report goes with it', async () => {
  const server = fakeServer(accept)
  await (await openPage()).report('', { shots: { evidence: [{ ...photo(), type: 'video/mp4' }] } })
  expect(server.received.map(({ path }) => path)).toEqual(['/media', '/cases'])
})

test('an entry that the server fails on holds back its own order only', async () => {
  const server = fakeServer(request =>
    request.path.endsWith('/signature') ? refusal(500, 'internal') : accept(request),
  )
  const page = await openPage()
  await page.enqueue({
    kind: 'sign',
    path: url('/department/orders/{order_id}/signature', { order_id: CASE }),
    title: '',
    body: {},
  })
  vi.setSystemTime(Date.now() + 10)
  await page.enqueue({
    kind: 'complete',
    path: url('/department/orders/{order_id}/completion', { order_id: CASE }),
    title: '',
    body: { text: 'done' },
  })
  await page.report('a leak')
  expect(page.states()).toEqual(['arrived', 'waiting', 'waiting'])
  expect(server.received.filter(({ path }) => path.endsWith('/completion'))).toEqual([])
})

test('the words and pictures of a report leave the device once it has arrived, and its receipt still shows them', async () => {
  fakeServer(accept)
  const page = await openPage()
  await page.report('secret words', { shots: { evidence: [{ ...photo(), preview: 'secret picture' }] } })
  expect(page.entries.value).toMatchObject([{ state: 'arrived', number: 'N1', body: { text: 'secret words' } }])
  expect(JSON.stringify(await page.store.allEntries())).not.toContain('secret')
})

test('the first start deletes what an earlier release has cached, and keeps unsent work and drafts whole', async () => {
  fakeServer(offline)
  const earlier = await openPage()
  await earlier.report('secret words')
  await write(earlier, 'unsent words', earlier.draft(), { shots: { evidence: [photo()] } })
  const [unsent, sent] = earlier.entries.value
  await earlier.store.markArrived({ ...sent!, state: 'arrived', number: 'N1' })
  await earlier.store.saveLocal('answer bert /cases/c', { answer: { text: 'secret' }, at: Date.now() })
  await earlier.store.saveLocal('draft anna report', { said: { text: 'half written' } })

  const { store, entries } = await openPage()
  await vi.advanceTimersByTimeAsync(200)
  await idle()
  expect(await store.localKeys('answer ')).toEqual([])
  expect(JSON.stringify(await store.allEntries())).not.toContain('secret')
  expect(entries.value).toMatchObject([{ state: 'waiting', body: unsent!.body }, { number: 'N1' }])
  expect(await store.loadFileBytes('photo')).toBeDefined()
  expect(await store.loadLocal('draft anna report')).toEqual({ said: { text: 'half written' } })
})

test('with a full storage a report is at risk until it has been sent from memory', async () => {
  const server = fakeServer(offline)
  const page = await openPage()
  vi.spyOn(IDBObjectStore.prototype, 'put').mockImplementation(() => {
    throw new DOMException('full', 'QuotaExceededError')
  })
  await page.report('a leak')
  expect(page.store.isAtRisk.value).toBe(true)
  server.handler = accept
  await page.flushOutbox()
  expect([page.states(), page.store.isAtRisk.value]).toEqual([['arrived'], false])
})

test('a draft that an earlier release stored opens with its text and its key', async () => {
  fakeServer(accept)
  const page = await openPage()
  await page.store.saveLocal('draft anna report', { key: 'k1', said: { text: 'half a sentence' } })
  const form = page.draft()
  await idle()
  await page.report(form.values.text, { draft: form })
  expect(page.entries.value).toMatchObject([{ key: 'k1', state: 'arrived', body: { text: 'half a sentence' } }])
})

type Page = Awaited<ReturnType<typeof openPage>>

async function write(page: Page, text: string, form = page.draft(), more = {}): Promise<void> {
  await idle()
  form.values.text = text
  await page.report(text, { draft: form, ...more })
}

/** Answer as the system does: a key stands for what was first carried out under it. */
function keyed() {
  const done = new Map<string | null, string>()
  return (request: Received) => {
    const body = JSON.stringify(request.body)
    if (!done.has(request.key)) done.set(request.key, body)
    return done.get(request.key) === body ? accept(request) : refusal(422, 'key_reused')
  }
}

test('a correction goes through although a part of what was refused has used up its key', async () => {
  const system = keyed()
  const server = fakeServer(request => (system(request), refusal(422, 'evidence_missing')))
  const page = await openPage()
  await write(page, 'without a photo')
  server.handler = system
  await write(page, 'with a photo', await page.edit())
  expect(page.entries.value).toMatchObject([{ state: 'arrived', title: 'with a photo' }])
})

test('what is being edited is not sent, and then arrives once, with the time at which it was first kept', async () => {
  const server = fakeServer(offline)
  const page = await openPage()
  const at = Date.now()
  await write(page, 'a lake', page.draft(), { times: { occurred_at: at } })
  const form = await page.edit()
  expect(form.values.text).toBe('a lake')
  ;[server.handler, server.received] = [accept, []]
  await wait(600)
  expect(server.received).toEqual([])
  await write(page, 'a leak', form, { times: { occurred_at: Date.now() } })
  const sent = server.received.map(({ body }) => body as { text: string; occurred_at: string })
  expect(sent.map(({ text }) => text)).toEqual(['a leak'])
  expect(Date.parse(sent[0]!.occurred_at) - at).toBeLessThan(1000)
})

test('what was held back can be sent unchanged', async () => {
  const server = fakeServer(offline)
  const page = await openPage()
  await write(page, 'a leak')
  await page.edit()
  server.handler = accept
  await page.resumeEntry(page.entries.value[0]!)
  await idle()
  expect(page.states()).toEqual(['arrived'])
})

test('an edit of what had arrived without an answer makes no second case, and stays on the phone', async () => {
  const system = keyed()
  const server = fakeServer(request => (system(request), offline()))
  const page = await openPage()
  await write(page, 'a lake')
  const form = await page.edit()
  server.handler = system
  await write(page, 'a leak', form)
  expect(new Set(server.received.map(({ key }) => key)).size).toBe(1)
  expect(page.states().sort()).toEqual(['arrived', 'refused'])
  expect(page.refused.value[0]!.form!.said).toEqual({ text: 'a leak' })
})

test('editing or deleting an entry leaves alone the next one that is being written in its form', async () => {
  fakeServer(offline)
  const page = await openPage()
  await write(page, 'the first')
  const next = page.draft()
  await idle()
  next.values.text = 'half of the second'
  await idle()
  expect((await page.edit()).values.text).toBe('the first')
  await page.discard(page.entries.value[0]!)
  const again = page.draft()
  await idle()
  expect([page.states(), again.values.text]).toEqual([[], 'half of the second'])
})

test('what was to follow an entry is replaced with it', async () => {
  const server = fakeServer(offline)
  const page = await openPage()
  const visitsAbout = (about: string) => ({
    next: [{ kind: 'visits', path: '/round/visits', title: about, body: { about } }],
  })
  await write(page, 'heard', page.draft(), visitsAbout('wrong'))
  await write(page, 'heard', await page.edit(), visitsAbout('right'))
  server.handler = accept
  await page.flushOutbox()
  const plans = server.received.filter(({ path }) => path === '/round/visits')
  expect(plans.map(({ body }) => body)).toEqual([{ about: 'right' }])
  expect(JSON.stringify(page.entries.value.filter(({ kind }) => kind === 'visits'))).not.toContain('right')
})

test('what is typed in the moment of leaving a page is in its draft', async () => {
  fakeServer(accept)
  const page = await openPage()
  const { useForm } = await import('../src/forms/form')
  const scope = effectScope()
  const form = scope.run(() => useForm({ draft: 'report', initial: { text: '' } }))!
  await idle()
  form.values.text = 'last words'
  scope.stop()
  await idle()
  const again = page.draft()
  await idle()
  expect(again.values.text).toBe('last words')
})

test('what is typed just before a reload is in its draft, though the disk had not taken it yet', async () => {
  fakeServer(accept)
  const form = (await openPage()).draft()
  await idle()
  // The page ends before this transaction does.
  const slow = vi
    .spyOn(IDBDatabase.prototype, 'transaction')
    .mockReturnValue({ objectStore: () => ({ put() {} }) } as never)
  form.values.text = 'the second doorway'
  await idle()
  slow.mockRestore()
  const again = (await openPage()).draft()
  await idle()
  expect(again.values.text).toBe('the second doorway')
  expect(sessionStorage).toHaveLength(0)
})

test('what is typed before the disk has been read survives a reload, beside what was stored', async () => {
  async function open() {
    const { useForm } = await import('../src/forms/form')
    return effectScope().run(() => useForm({ draft: 'step', initial: { text: '', address: '' } }))!.values
  }
  await openPage()
  ;(await open()).address = '2号楼'
  await idle()
  const slow = vi
    .spyOn(IDBDatabase.prototype, 'transaction')
    .mockReturnValue({ objectStore: () => ({ get: () => ({}) }) } as never)
  ;(await open()).text = '路灯不亮'
  await idle()
  slow.mockRestore()
  await openPage()
  const again = await open()
  await idle()
  expect(again).toEqual({ text: '路灯不亮', address: '2号楼' })
  expect(sessionStorage).toHaveLength(0)
})

test('a closed account leaves no typed words in the tab, and those of others stay', async () => {
  for (const account of ['anna', 'bo']) {
    const page = await openPage(account)
    // The form is left before its draft has been read.
    const scope = effectScope()
    const { useForm } = await import('../src/forms/form')
    scope.run(() => useForm({ draft: 'report', initial: { text: '' } }))!.values.text = `words of ${account}`
    scope.stop()
    await page.flushOutbox()
  }
  await (await import('../src/session/erasure')).eraseAll('anna')
  expect(Object.values(sessionStorage)).toEqual(['{"text":"words of bo"}'])
})

test('only the number of an anonymous report stays once it has arrived', async () => {
  const server = fakeServer(offline)
  const page = await openPage()
  const body = { text: 'secret words', address: 'secret flat', anonymous: true, channel: 'app' }
  await write(page, body.text, page.draft(), { body, shots: { evidence: [{ ...photo(), preview: 'secret picture' }] } })
  const unsent = page.entries.value[0]!
  expect(unsent.title).toBe(body.text)
  server.handler = accept
  await page.flushOutbox()
  expect(page.entries.value).toMatchObject([{ number: 'N1', body: { anonymous: true } }])
  expect(JSON.stringify(await page.store.allEntries())).not.toContain('secret')
  expect(await page.store.loadFileBytes('photo')).toBeUndefined()

  // As an earlier release has left it.
  await page.store.markArrived({ ...unsent, state: 'arrived', number: 'N1' })
  const later = await openPage('bert')
  expect(JSON.stringify(await later.store.allEntries())).not.toContain('secret')
})

test('a report that the system cannot place is kept for its author to correct', async () => {
  fakeServer(() => refusal(422, 'place_unclear'))
  const page = await openPage()
  await page.report('路灯不亮')
  await page.flushOutbox()
  expect(page.entries.value).toMatchObject([{ state: 'refused', problem: { code: 'place_unclear' } }])
})

test.each(['before', 'during'])('a report waits for its author if somebody else signs in %s its upload', async when => {
  const page = await openPage()
  const { callAs } = await import('../src/api/call')
  fakeServer(offline)
  await page.report('路灯不亮', { shots: { evidence: [photo()] } })

  const paths: string[] = []
  fakeServer(request => {
    paths.push(request.path)
    callAs('ben')
    return accept(request)
  })
  if (when === 'before') callAs('ben')
  await page.flushOutbox()

  expect(paths.includes('/media')).toBe(when === 'during')
  expect(paths).not.toContain('/cases')
  expect(page.states()).toEqual(['waiting'])
})

const VISIT = { household: 'h101', met: 'spoke', heard: 'secret words' }

/** Keep a report with a video and the visit that it came from, and delete one of the three. */
async function deleteOneOfThree(deleted: string) {
  const server = fakeServer(offline)
  const page = await openPage()
  await write(page, 'heard', page.draft(), {
    shots: { evidence: [{ ...photo(), type: 'video/mp4' }] },
    next: [{ kind: 'diary', path: page.pendingCaseUrl('diary'), title: 'visit', body: VISIT }],
  })
  await page.discard(page.entries.value.find(({ kind }) => kind === deleted)!)
  await idle()
  return { server, page }
}

test.each([
  ['report', ['/diary']],
  ['diary', ['/cases', `/cases/${CASE}/evidence`, '/media']],
  ['evidence', ['/cases', `/cases/${CASE}/diary`]],
])('deleting a waiting %s keeps what can be sent without it', async (deleted, paths) => {
  const { server } = await deleteOneOfThree(deleted)
  Object.assign(server, { handler: accept, received: [] })
  await openPage()
  await idle()
  expect(server.received.map(({ path }) => path).sort()).toEqual(paths)
})

test('a visit whose report was deleted can be corrected', async () => {
  const { page } = await deleteOneOfThree('report')
  await write(page, 'corrected', await page.edit())
  expect(page.entries.value).toMatchObject([{ title: 'corrected', state: 'waiting' }])
})

test('after a restart, a visit counts without its words for answers from before its arrival', async () => {
  const { server } = await deleteOneOfThree('report')
  server.handler = accept
  await openPage()
  const { unseenSince } = await openPage()
  expect(unseenSince(Date.now() - 1).map(({ body }) => body)).toEqual([{ household: 'h101', met: 'spoke' }])
  expect(unseenSince(Date.now())).toEqual([])
})
