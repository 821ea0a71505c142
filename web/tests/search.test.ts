import { afterEach, expect, test, vi } from 'vitest'
import { nextTick } from 'vue'
import { isLocked } from '../src/api/call'
import CaseTable from '../src/desk/cases/CaseTable.vue'
import { isSearchOpen, searchCommunity, searchText } from '../src/desk/search/opening'
import SearchBox from '../src/desk/search/SearchBox.vue'
import { account } from '../src/session/session'
import { enter, typeInto, within } from './controls'
import { mount } from './pages'
import { fakeServer, json, refusal } from './server'
import { waitFor, waitUntil } from './waiting'

vi.mock('../src/desk/Frame.vue', () => ({
  default: (_: object, { slots }: { slots: { default: () => unknown } }) => slots.default(),
}))

const GROUPS = ['residents', 'matters', 'homes', 'cases', 'orders', 'questions', 'historical', 'notices', 'decisions']
const AT = '2026-03-02T01:00:00Z'
const WANG = { person_id: 'p', name: '王桂兰', age: 80, phone: null, household: 'h', home: { zh: '11号楼401' } }
const APPLICATION = { kind: 'application', id: 'a', title: '高龄津贴', state: 'reported', at: AT, person_id: 'p' }
const aCase = (id: string, excerpt: string) => ({ case_id: id, excerpt, state: 'reported', reported_at: AT })
const found = (groups: object = {}) =>
  json({ ...Object.fromEntries([...GROUPS, 'more', 'missing'].map(name => [name, []])), names: {}, ...groups })
const OTHER_ANSWERS: Record<string, object> = {
  '/reference/places?tier=community&ended=true': { items: [{ code: 'c02', name_zh: '段南沟' }] },
  '/reference/places?tier=street&ended=true': { items: [] },
  '/reference/departments': { items: [] },
  '/offices/c02': { centre: { name: { zh: '段南沟' }, number: '0000-0000102' }, grids: [] },
  '/district': { phones: [{ label: '区指导中心', number: '0000-0000100' }] },
  '/cases?limit=20': { items: [aCase('latest', '井盖松动')] },
  '/cases/table': { items: [], total: 0, open: 0, late: 0, related: 0 },
}

afterEach(() => {
  searchText.value = searchCommunity.value = ''
  isSearchOpen.value = isLocked.value = false
  history.pushState(null, '', '/')
  document.body.replaceChildren()
})

type Answering = (body: { q: string; group?: string }) => Response | Promise<Response>

async function openSearch(role: string, answer: Answering = () => found()) {
  const community = ['clerk', 'grid_worker'].includes(role) ? 'c02' : null
  account.value = { roles: [role], community } as typeof account.value
  const { received } = fakeServer(({ path, body }) => {
    if (path === '/search') return answer(body as never)
    return OTHER_ANSWERS[path] ? json(OTHER_ANSWERS[path]) : refusal(404, 'not_found')
  })
  const page = document.body.appendChild(document.createElement('div'))
  mount(page, SearchBox)
  await nextTick()
  document.body.dispatchEvent(new KeyboardEvent('keydown', { key: '/', bubbles: true }))
  await waitUntil(() => page.querySelector('input'))
  const field = page.querySelector('input')!
  return {
    page,
    field,
    sent: (to = '/search') => received.filter(({ path }) => path === to).map(({ body }) => body),
    says: within(page).says,
    selected: () => page.querySelector(`#${field.getAttribute('aria-activedescendant')}`)?.textContent,
    type(text: string) {
      typeInto(field, text)
    },
    async press(key: string, options: KeyboardEventInit = {}) {
      field.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true, ...options }))
      await nextTick()
    },
  }
}

function delayed() {
  let release: (response: Response) => void
  const response = new Promise<Response>(resolve => (release = resolve))
  return { response, release: release! }
}

test('a clerk gets from a name to that resident’s application', async () => {
  const { page, type, says, press, selected } = await openSearch('clerk', () =>
    found({ residents: [WANG], matters: [APPLICATION] }),
  )
  type('桂兰')
  await says('王桂兰申请')
  await says('查找居民会留下记录')
  expect(page.querySelector('mark')!.textContent).toBe('桂兰')
  expect(selected()).toContain('80岁 · 11号楼401')
  await press('ArrowDown')
  await waitFor(() => expect(selected()).toContain('高龄津贴'))
  await press('Enter')
  await waitFor(() => expect([location.pathname, isSearchOpen.value]).toEqual(['/cases/a', false]))
})

test('Ctrl-K opens the search from a field, and Escape closes it', async () => {
  const { press } = await openSearch('clerk')
  await press('Escape')
  expect(isSearchOpen.value).toBe(false)
  const other = document.body.appendChild(document.createElement('textarea'))
  other.dispatchEvent(new KeyboardEvent('keydown', { key: 'k', code: 'KeyK', ctrlKey: true, bubbles: true }))
  expect(isSearchOpen.value).toBe(true)
})

test('a late answer does not replace a newer one', async () => {
  const late = delayed()
  const { page, type, says, sent } = await openSearch('clerk', ({ q }) =>
    q === '路灯' ? late.response : found({ cases: [aCase('new', '井盖松动')] }),
  )
  type('路灯')
  await waitUntil(() => sent().length)
  type('井盖')
  await says('井盖松动')
  const response = found({ cases: [aCase('old', '路灯不亮')] })
  late.release(response)
  await waitUntil(() => response.bodyUsed)
  await new Promise(resolve => setTimeout(resolve, 20))
  expect(page.textContent).not.toContain('路灯不亮')
})

test('Enter before the answer opens the best result of the typed text, not of the one before', async () => {
  const { type, says, press } = await openSearch('clerk', ({ q }) =>
    found({ cases: [aCase(q === '路灯' ? 'old' : 'new', `${q}坏了`)] }),
  )
  type('路灯')
  await says('路灯坏了')
  type('井盖')
  await press('Enter')
  await waitFor(() => expect(location.pathname).toBe('/cases/new'))
})

test('Enter before an empty answer stays, and a clerk gets the number to ring about other communities', async () => {
  const { type, says, press } = await openSearch('clerk')
  type('井盖')
  await press('Enter')
  await says('没有找到“井盖”')
  await says('区指导中心 0000-0000100')
  expect([location.pathname, isSearchOpen.value]).toEqual(['/', true])
})

test('an input method keeps its keys, and its letters are not searched for', async () => {
  const { field, type, says, press, sent } = await openSearch('clerk', () => found({ residents: [WANG] }))
  type('桂兰')
  await says('11号楼401')
  field.dispatchEvent(new Event('compositionstart'))
  type('桂兰wang')
  for (const key of ['Enter', 'Escape']) await press(key, { isComposing: true })
  expect([searchText.value, isSearchOpen.value, sent().length]).toEqual(['桂兰', true, 1])
})

test('a missing service is named, and can be asked again', async () => {
  const answers = [found({ missing: ['registry'] }), found({ residents: [WANG] })]
  const { page, type, says } = await openSearch('clerk', () => answers.shift()!)
  type('桂兰')
  await says('居民、住址和通知暂时查不到')
  expect(page.textContent).not.toContain('没有找到')
  page.querySelector<HTMLElement>('.notes button')!.click()
  await says('王桂兰')
})

test('a long group is shown in full on request', async () => {
  const cases = [aCase('1', '路灯甲'), aCase('2', '路灯乙')]
  const { type, says, press } = await openSearch('clerk', ({ group }) =>
    found(group ? { cases } : { cases: cases.slice(0, 1), more: ['cases'] }),
  )
  type('路灯')
  await says('显示更多')
  await press('ArrowDown')
  await press('Enter')
  await says('路灯乙')
})

test('a name that no case contains leads to the open cases, not to a search of the table', async () => {
  const { page, type, says } = await openSearch('clerk', () => found({ is_personal: true }))
  type('王桂兰')
  await says('不论有没有，都不列出')
  expect([...page.querySelectorAll('[role=option]')].map(row => row.getAttribute('href'))).toEqual([
    '/desk/cases#open=true',
  ])
})

test('the table takes a name as a removable chip, without private matters and never in the URL', async () => {
  const { type, says, press, sent } = await openSearch('clerk', () =>
    found({ residents: [WANG], cases: [aCase('1', '王桂兰门前的灯坏了')], is_personal: true }),
  )
  type('王桂兰')
  await says('在案件表里')
  await press('ArrowUp')
  await press('Enter')
  await waitUntil(() => location.pathname === '/desk/cases')
  const table = document.createElement('div')
  mount(table, CaseTable)
  await waitFor(() => expect(sent('/cases/table')[0]).toMatchObject({ q: '王桂兰', without_private: true }))
  expect(decodeURI(location.href) + JSON.stringify(history.state)).not.toContain('王桂兰')
  table.querySelector<HTMLElement>('[aria-label="去掉条件：含“王桂兰”"]')!.click()
  await waitFor(() => expect(Object.keys(sent('/cases/table')[1]!)).toEqual(['offset', 'limit', 'related']))
})

test('the district’s staff choose the community in which addresses are searched', async () => {
  const { page, type, says, sent } = await openSearch('dispatcher')
  type('11号楼')
  await says('请先在右上角选择社区')
  await says('段南沟')
  await enter(page.querySelector('select')!, 'c02')
  await waitFor(() => expect(sent()[1]).toEqual({ q: '11号楼', community: 'c02' }))
})

test('the hotline sees its latest calls, and gets a service centre’s phone for a caller without a number', async () => {
  const { page, type, says, press } = await openSearch('hotline')
  await says('井盖松动')
  type('路灯')
  await says('又没有编号')
  await press('Enter')
  await says('段南沟')
  await enter(page.querySelector('select')!, 'c02')
  await says('0000-0000102')
  await press('Escape')
  expect([page.querySelector('select'), isSearchOpen.value]).toEqual([null, true])
})

test('a grid worker is led to the household’s door', async () => {
  const { page, type, says } = await openSearch('grid_worker', () => found({ residents: [WANG] }))
  type('桂兰')
  await says('11号楼401')
  expect(page.querySelector('[role=option]')!.getAttribute('href')).toMatch(/h$|p$/)
})

test('a desk that locks forgets what was searched for', async () => {
  const { page, type, says } = await openSearch('clerk', () => found({ residents: [WANG] }))
  type('桂兰')
  await says('11号楼401')
  isLocked.value = true
  await waitFor(() => expect([page.textContent!.includes('11号楼401'), searchText.value]).toEqual([false, '']))
})

test('four digits put the case with that number before a resident whose phone ends in them', async () => {
  const { type, says, selected } = await openSearch('clerk', () =>
    found({ residents: [WANG], matters: [APPLICATION], cases: [aCase('1', '井盖松动')] }),
  )
  type('1216')
  await says('王桂兰')
  await waitFor(() => expect(selected()).toContain('井盖松动'))
})
