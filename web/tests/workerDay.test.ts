import { IDBFactory } from 'fake-indexeddb'
import { beforeEach, expect, onTestFinished, test, vi } from 'vitest'
import { nextTick } from 'vue'
import { callAs } from '../src/api/call'
import { loadCopy } from '../src/api/copies'
import { refreshAll } from '../src/api/query'
import { sleep } from '../src/lib/async'
import { strippedContent } from '../src/outbox/delivery'
import { entries } from '../src/outbox/outbox'
import { DAY_LISTS } from '../src/phone/round/day/addresses'
import Today from '../src/phone/round/Today.vue'
import TodayCount from '../src/phone/round/TodayCount.vue'
import { listWatches } from '../src/phone/round/day/careTasks'
import { getList, loadStoredLists } from '../src/phone/round/day/lists'
import { navigate } from '../src/router/router'
import { account } from '../src/session/session'
import { loadEntry, saveEntries, type Entry } from '../src/storage/store'
import { localDay } from '../src/time/calendar'
import { DAY_MS, now } from '../src/time/clock'
import { mount } from './pages'
import { fakeServer, json, offline } from './server'
import { waitFor } from './waiting'

vi.mock('../src/phone/prefetch', () => ({ prefetchDay() {}, prefetchCases() {}, prefetchHouseholds() {} }))
vi.stubGlobal('indexedDB', new IDBFactory())

const inDays = (days: number) => new Date(now() + days * DAY_MS).toISOString()
const aCase = (excerpt: string, facts = {}) => ({
  case_id: excerpt,
  excerpt,
  is_private: false,
  step: 3,
  due_at: inDays(1),
  ...facts,
})
const commitment = (kind: string, about: string, days: number, facts = {}) => ({
  commitment_id: about,
  kind,
  about,
  household: `${about}家`,
  address: { zh: `${about}家` },
  due_on: localDay(days),
  ...facts,
})
const canvass = { subject: 'doors', due_on: localDay(5), targets: [{ target_id: 't', result: null, answers: [] }] }
const LAMP = aCase('路灯')
const ANSWERS: [string, object][] = [
  ['/cases?live_danger', { items: [aCase('漏气', { danger: true })] }],
  ['/cases?handed_over', { items: [LAMP, aCase('已结', { step: 5, due_at: inDays(-1) })] }],
  ['/desks/checks', { items: [LAMP, aCase('漏水纠纷', { traits: { procedure: 'dispute' } })] }],
  ['/round/canvasses', { items: [{ ...canvass, canvass_id: 'gas', title: '燃气排查' }] }],
  ['/watches', { items: [{ commitment_id: 'w', state: 'escalated', case_id: '漏气', address: { zh: '401' } }] }],
  [
    '/round',
    {
      written: {},
      items: [
        commitment('promise', '带药', -1),
        commitment('visit', '独居', 0),
        commitment('visit', '卧床', 1),
        commitment('errand', '公交卡', 9, { errand: {} }),
        commitment('errand', '报销', -3, { errand: { office: '医保中心' } }),
      ],
    },
  ],
]

let accounts = 0
beforeEach(() => {
  const id = `worker ${++accounts}`
  account.value = { account_id: id, roles: ['grid_worker'], grid: 'g2' } as typeof account.value
  callAs(id)
  navigate('/')
  onTestFinished(() => void (entries.value = []))
})

const serve = () =>
  fakeServer(({ path }) => json(ANSWERS.find(([start]) => path.startsWith(start))?.[1] ?? { items: [] }))

function open() {
  const [page, tab] = [document.createElement('div'), document.createElement('div')]
  const texts = (selector: string) => [...page.querySelectorAll(selector)].map(each => each.textContent.trim())
  const numberIn = (text = '') => Number(/\d+/.exec(text)?.[0])
  mount(tab, TodayCount)
  mount(page, Today)
  return {
    page,
    texts,
    rows: () => texts('.item-row .title'),
    /** The rows, the heading, the first chip and the tab. */
    counts: () => [
      texts('.item-row').length,
      ...[texts('h1')[0], texts('[aria-pressed]')[0], tab.textContent].map(numberIn),
    ],
  }
}

async function openLoaded() {
  const server = serve()
  const day = open()
  await waitFor(() => expect(day.counts()).toEqual([7, 7, 7, 7]))
  return { ...day, server }
}

const anEntry = (facts: object) =>
  ({
    key: 'k',
    state: 'waiting',
    path: '/diary',
    body: {},
    times: {},
    attachments: [],
    keptAt: Date.now() - 1000,
    ...facts,
  }) as unknown as Entry

test('the day has dangers, then what is late, then the rest, and each matter once', async () => {
  const { rows, texts } = await openLoaded()
  expect(rows()[0]).toContain('漏气')
  expect(rows().slice(1)).toEqual(['带药', '独居家', '路灯', '漏水纠纷', '公交卡', '燃气排查'])
  expect(texts('a[href$="#later"]')).toEqual(['还有2件未到期'])
})

test('the follow-up of a mediation does not count as a check', async () => {
  const { page, texts, rows } = await openLoaded()
  expect(texts('[aria-pressed]').join()).toMatch(/核查\s*1,回访\s*1/)
  page.querySelectorAll<HTMLElement>('[aria-pressed]')[2]!.click()
  await nextTick()
  expect(rows()).toEqual(['路灯'])
})

test.each([
  ['路灯', { kind: 'failCheck', caseId: '路灯', path: '/cases/路灯/checks/failed' }],
  ['独居家', { kind: 'diary', body: { household: '独居家', met: 'spoke' } }],
  ['带药', { kind: 'diary', body: { keeps: '带药' } }],
  ['带药', { kind: 'visits', path: '/round/带药/end' }],
  ['公交卡', { kind: 'errand', path: '/round/公交卡/submission', body: { office: '公交公司' } }],
  ['公交卡', { kind: 'errand', path: '/round/公交卡/completion' }],
])('%s leaves the list and the counts once it is done offline (%#)', async (title, entry) => {
  const { rows, counts } = await openLoaded()
  entries.value = [anEntry(entry)]
  await nextTick()
  expect(rows()).not.toContain(title)
  expect(counts().slice(1)).toEqual([6, 6, 6])
})

test('a visit at which nobody was in moves to tomorrow before it is sent', async () => {
  const { rows, texts } = await openLoaded()
  entries.value = [
    anEntry({ kind: 'diary', body: { household: '独居家', met: 'not_home' }, times: { done_at: now() } }),
  ]
  await nextTick()
  expect(rows()).not.toContain('独居家')
  expect(texts('a[href$="#later"]')).toEqual(['还有3件未到期'])
})

test('a visit does not come back when the network goes again just after it was sent', async () => {
  const { rows, server } = await openLoaded()
  await new Promise(resolve => setTimeout(resolve, 5))
  server.handler = offline
  const visit = anEntry({ kind: 'diary', body: { household: '独居家', met: 'spoke' } })
  // This is all that a reloaded page finds.
  entries.value = [{ ...visit, ...strippedContent(visit), state: 'arrived', arrivedAt: Date.now() }]
  await nextTick()
  expect(rows()).not.toContain('独居家')
})

test('the household of a visit is erased once the round has been read after its arrival', async () => {
  entries.value = [anEntry({ kind: 'diary', state: 'arrived', body: { household: '独居家', met: 'spoke' } })]
  await saveEntries(entries.value, [], undefined)
  await openLoaded()
  await waitFor(async () => expect((await loadEntry('k'))?.body).toEqual({}))
})

test('a check does not come back with a list that was asked for before it arrived', async () => {
  const { rows, server } = await openLoaded()
  let resolve = () => {}
  const slowLine = new Promise<void>(done => (resolve = done))
  const { handler } = server
  server.handler = request => slowLine.then(() => handler(request))
  const before = getList('checks')
  refreshAll()
  await sleep(5)
  entries.value = [anEntry({ kind: 'check', caseId: '漏水纠纷', state: 'arrived', arrivedAt: Date.now() })]
  await sleep(5)
  resolve()
  await waitFor(() => expect(getList('checks')).not.toBe(before))
  expect(rows()).not.toContain('漏水纠纷')
})

test('a live list is not replaced by its own redacted copy', async () => {
  const promise = commitment('promise', '私事', 0, { confidential: true })
  fakeServer(({ path }) => json({ written: {}, items: path === '/round' ? [promise] : [] }))
  open()
  await waitFor(async () => expect(await loadCopy('/round')).toBeDefined())
  await loadStoredLists()
  expect(getList('round')?.items).toEqual([promise])
})

test('a confidence that she has reported is neither listed nor stored in its words', async () => {
  const confided = aCase('挨打', { case_id: 'c', confidential: true, is_private: true, asks_you: true })
  fakeServer(({ path }) => json({ items: path === DAY_LISTS.reports ? [confided] : [] }))
  const { rows } = open()
  await waitFor(() => expect(rows()).toEqual(['保密事项，点开查看']))
  await waitFor(async () => expect(JSON.stringify(await loadCopy(DAY_LISTS.reports))).toContain('"case_id":"c"'))
  expect(JSON.stringify(await loadCopy(DAY_LISTS.reports))).not.toContain('挨打')
})

test('the next account sees nothing of the day', async () => {
  const { rows } = await openLoaded()
  account.value = { ...account.value!, account_id: 'another' }
  await nextTick()
  expect(rows()).toEqual([])
})

test.each(['/today', '/checks'])('%s leads to the first page', address => {
  serve()
  navigate(address)
  open()
  expect(location.pathname).toBe('/')
})

test('a watch that lacks a neighbour is today’s work, even after today’s sign of life', async () => {
  const watch = { commitment_id: 'w', state: 'open', neighbours: 1, expected_at: inDays(2), address: { zh: '402' } }
  fakeServer(({ path }) => json({ written: {}, items: path.startsWith('/watches') ? [watch] : [] }))
  open()
  await waitFor(() => expect(listWatches().map(({ group }) => group)).toEqual(['today']))
})

test('a confidential promise is listed without its words and its door', async () => {
  const items = [commitment('promise', '妇联', 0, { confidential: true })]
  fakeServer(({ path }) => json({ written: {}, items: path === DAY_LISTS.round ? items : [] }))
  const { page, rows } = open()
  await waitFor(() => expect(rows()).toEqual(['保密事项，点开查看']))
  expect(page.textContent).not.toContain('妇联')
})
