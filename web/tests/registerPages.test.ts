import { beforeEach, expect, test, vi } from 'vitest'
import { url } from '../src/api/routes'
import type { History, HistoryEntry, HomeDetails, PlaceView } from '../src/api/types'
import { t as historyWords } from '../src/care/history/words'
import People from '../src/desk/people/People.vue'
import { t } from '../src/desk/people/words'
import { consumePrefill } from '../src/place/prefill'
import { account, places } from '../src/session/session'
import { within } from './controls'
import { mount } from './pages'
import { fakeServer, json } from './server'
import { waitFor } from './waiting'

vi.mock('../src/desk/Frame.vue', () => ({
  default: (_: unknown, { slots }: { slots: { default(): unknown } }) => slots.default(),
}))

const name = (zh: string) => ({ zh, en: zh })
const place = (code: string, tier: string, parent: string, name_zh: string) =>
  ({ code, tier, parent, name_zh, name_en: name_zh }) as PlaceView
const GRID = place('g', 'grid', 'c02', '第一网格')
const BUILDING = place('b', 'building', 'g', '东风家园1号楼')
const HOME = 'b-d1-h101'
const WANG = '01893f5a-0000-7000-8000-000000000001'
const MASKED = {
  person_id: WANG,
  name: '王**',
  phone: '120****1219',
  born_in: 1946,
  household: HOME,
  relation: 'head',
  address: null,
  id_number: null,
  since: null,
}
const TO_BUILDING: HomeDetails['path'] = [{ code: 'b', tier: 'building', name: name(BUILDING.name_zh) }]
const TO_HOME: HomeDetails['path'] = [
  ...TO_BUILDING,
  { code: HOME, tier: 'household', name: name('东风家园1号楼1单元101') },
]
const DOOR = { code: HOME, name: TO_HOME[1]!.name, doorway: 'b-d1', residents: 1 }
const entry = (kind: HistoryEntry['kind'], title: string, more: Partial<HistoryEntry> = {}): HistoryEntry => ({
  kind,
  title,
  id: title,
  is_open: false,
  at: '2026-01-10T02:00:00Z',
  ...more,
})
const APPLICATION = entry('application', '高龄津贴', {
  is_open: true,
  case_id: 'a1',
  household: HOME,
  state: 'awaiting_reporter',
  missing_papers: ['银行卡'],
})
const HISTORY: History = {
  open: [APPLICATION],
  items: [entry('visit', '精神不错')],
  next_cursor: null,
  missing: [],
  names: {},
}

beforeEach(() => void (places.value = [GRID, BUILDING]))

/** Open the register at a hash. The server tells a clerk more than anybody else. */
function open(role: string, hash: string, answers: Record<string, object> = {}) {
  account.value = { community: role === 'inspector' ? null : 'c02', roles: [role] } as typeof account.value
  history.replaceState(null, '', `/people#${hash}`)
  const is_carer = role === 'clerk'
  const member = is_carer ? { ...MASKED, name: '王秀英', needs: ['limited_mobility'] } : MASKED
  const household = { path: TO_HOME, is_carer, doors: [DOOR], members: [member] }
  const byPath: Record<string, object> = {
    [url('/homes/details', { place: HOME })]: household,
    [url('/homes/details', { person_id: WANG })]: household,
    [url('/homes/details', { place: 'b' })]: {
      path: TO_BUILDING,
      is_carer,
      doorways: [{ code: 'b-d1', tier: 'doorway', name: name('东风家园1号楼1单元') }],
      doors: [{ ...DOOR, needs: is_carer ? ['limited_mobility'] : [] }],
    },
    [`/people/${WANG}`]: MASKED,
    [`/round/residents/${WANG}/phone`]: { phone: '12000001219' },
    '/homes/history': HISTORY,
    ...answers,
  }
  const { received } = fakeServer(({ path }) => json(byPath[path] ?? byPath[path.split('?')[0]!] ?? { items: [] }))
  const page = document.createElement('div')
  mount(page, People, {})
  return {
    page,
    ...within(page),
    received,
    paths: () => received.map(({ path }) => path),
  }
}

test('a clerk sees names, care needs and open matters at once, and a number after a click', async () => {
  const { page, says, findButton } = open('clerk', HOME)
  for (const text of ['王秀英', '行动不便', '高龄津贴', '精神不错']) await says(text)
  expect(page.querySelector('a[href="/cases/a1#supply"]')).not.toBeNull()
  expect(page.textContent).not.toContain('12000001219')
  findButton(MASKED.phone)!.click()
  await says('12000001219')
})

test.each([
  ['committee', HOME, 'register'],
  ['committee', WANG, 'moveOut'],
  ['inspector', HOME, ''],
  ['inspector', WANG, 'windowCode'],
] as const)('the %s is offered nothing at %s that only the service centre may do', async (role, hash, allowed) => {
  const { page, says, findButton, paths } = open(role, hash)
  await says(MASKED.name)
  for (const text of [t.takeMatter, t.markVacant, t.showFacts, MASKED.phone]) expect(findButton(text)).toBeUndefined()
  expect(paths().filter(path => /^\/(history|register-updates)/.test(path))).toEqual([])
  if (allowed) expect(findButton(t[allowed])).toBeDefined()
  else expect(page.querySelector('button')).toBeNull()
})

test('the window opens with the person chosen, who is not in its address', async () => {
  const { says, findButton } = open('clerk', WANG)
  await says('王秀英')
  findButton(t.takeMatter)!.click()
  expect(location.pathname + location.search + location.hash).toBe('/desk/window')
  expect(consumePrefill()).toEqual({ household: HOME, person: WANG })
})

test('a history that lacks a service does not claim that nothing is open', async () => {
  const { page, says } = open('clerk', HOME, { '/homes/history': { ...HISTORY, open: [], missing: ['intake'] } })
  await says(historyWords.missing.intake!)
  expect(page.textContent).not.toContain(historyWords.noneOpen)
})

test('a chip asks the server for its kind, and older entries follow the newer ones', async () => {
  const query = { place: HOME, kind: 'notice' } as const
  const { page, says, findButton } = open('clerk', HOME, {
    [url('/homes/history', query)]: { ...HISTORY, items: [entry('notice', '停水')], next_cursor: 'next' },
    [url('/homes/history', { ...query, cursor: 'next' })]: { ...HISTORY, items: [entry('notice', '停电')] },
  })
  await says('精神不错')
  findButton(historyWords.kinds.notice)!.click()
  await says('停水')
  findButton(historyWords.earlier)!.click()
  await says('停电')
  expect(page.textContent).toMatch(/高龄津贴.*停水.*停电/s)
  expect(page.textContent).not.toContain('精神不错')
})

test("a building's doors say in words who needs care and has a matter open", async () => {
  const { page, says } = open('clerk', 'b')
  await says('高龄津贴')
  const marks = [...page.querySelectorAll(`.doors a[href="/people#${HOME}"] [role=img]`)]
  expect(marks.map(each => each.getAttribute('aria-label'))).toEqual([t.legend.busy, t.legend.care])
  expect(page.textContent).toContain(t.needCare)
})

test('a community without buildings says so', async () => {
  places.value = []
  await open('committee', '').says(t.noBuildings)
})

test('buildings that were imported since the places were stored are listed under their estate', async () => {
  places.value = []
  const { page, says } = open('committee', '', {
    '/me': { account: { roles: ['committee'], community: 'c02' } },
    [url('/reference/places', { tier: 'grid', ended: true })]: { items: [GRID] },
    [url('/reference/places', { tier: 'building', ended: true })]: { items: [BUILDING] },
    [url('/homes', { place: 'c02' })]: { items: [BUILDING] },
  })
  await says('1号楼')
  expect(page.querySelector('h3')!.textContent).toBe('东风家园')
  expect(page.querySelector('a[href="/people#b"]')!.textContent!.trim()).toBe('1号楼')
})

test.each([HOME, 'b', WANG])('the page %s says beside its open matters what is never listed', async hash => {
  const { page, says } = open('clerk', hash, { '/homes/history': { ...HISTORY, open: [] } })
  await says(historyWords.noneOpen)
  const section = page.querySelector('a[href="/desk/cases#open=true"]')!.closest('section')!
  for (const text of [historyWords.noneOpen, historyWords.unlisted]) expect(section.textContent).toContain(text)
})

test('a vacant flat is not counted as lived in', async () => {
  const doors = [DOOR, { ...DOOR, code: 'b-d1-h102', is_vacant: true }]
  const details = { path: TO_BUILDING, is_carer: true, doorways: [], doors }
  await open('clerk', 'b', { [url('/homes/details', { place: 'b' })]: details }).says(t.homes(2, 1, 1))
})

test('a person’s page closes before the next one has loaded', async () => {
  const { says, findButton } = open('clerk', WANG)
  await says(t.moveOut)
  fakeServer(() => new Promise<Response>(() => {}))
  history.replaceState(null, '', `/people#${WANG.replace(/1$/, '2')}`)
  dispatchEvent(new Event('hashchange'))
  await waitFor(() => expect(findButton(t.moveOut)).toBeUndefined())
})

test('an empty flat is marked as vacant at once', async () => {
  const empty = { path: TO_HOME, is_carer: true, doors: [DOOR], members: [] }
  const { page, received } = open('clerk', HOME, { [url('/homes/details', { place: HOME })]: empty })
  await within(page).press(t.markVacant)
  await waitFor(() => expect(received.map(({ body }) => body)).toContainEqual({ household: HOME, is_vacant: true }))
})

test('estates with households are listed first', async () => {
  places.value = [GRID, place('a', 'building', 'g', '爱民小区1号楼'), BUILDING]
  const homes = { items: [{ code: 'b-d1', tier: 'doorway' }] }
  const { page } = open('committee', '', { [url('/homes', { place: 'c02' })]: homes })
  const estates = () => [...page.querySelectorAll('h3')].map(each => each.textContent)
  await waitFor(() => expect(estates()).toEqual(['东风家园', '爱民小区']))
})
