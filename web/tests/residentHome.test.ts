import { expect, onTestFinished, test } from 'vitest'
import { district } from '../src/district/district'
import ApplyPage from '../src/phone/apply/ApplyPage.vue'
import MyCommunity from '../src/phone/home/MyCommunity.vue'
import { chooseNeighbourhood } from '../src/place/neighbourhood'
import { account, places } from '../src/session/session'
import { setElder } from '../src/ui/elder'
import { mount } from './pages'
import { fakeServer, json } from './server'
import { waitFor } from './waiting'

const aCase = (excerpt: string, fields: object) => ({
  case_id: excerpt,
  excerpt,
  mine: true,
  step: 3,
  state: 'in_progress',
  reported_at: '2026-01-05T08:00Z',
  ...fields,
})
const aWatch = (state: string) => ({
  commitment_id: 'w',
  role: 'neighbour',
  state,
  expected_at: '2099-01-05T08:00Z',
  address: { zh: '401', en: '401' },
})
const ANSWERS = {
  '/district': { phones: [] },
  '/offices/g': { centre: { name: { zh: '段南沟社区' }, number: '0000-1' }, grids: [] },
  '/me/home': { items: [{ code: 'b', name_zh: '11号楼' }, { name_zh: '11号楼3单元401' }], members: [{}] },
  '/me/offices': { terms: [], supervised: [] },
}

function open(component: typeof MyCommunity, answers: Record<string, object> = {}, who: object = {}) {
  const known: Record<string, object> = { ...ANSWERS, ...answers }
  const server = fakeServer(({ path }) => json(known[path.split('?')[0]!] ?? { items: [] }))
  account.value = { account_id: 'r', roles: ['resident'], community: 'c', grid: 'g', ...who } as typeof account.value
  onTestFinished(() => {
    account.value = district.value = null
    setElder(false)
  })
  const page = document.createElement('div')
  mount(page, component)
  const texts = (selector: string) => [...page.querySelectorAll(selector)].map(each => each.textContent)
  return { page, server, texts }
}

const BUTTONS = '[aria-label=待您处理] .action'

test('the header names her community and her flat', async () => {
  const { texts } = open(MyCommunity)
  await waitFor(() => expect(texts('header .heading > *')).toEqual(['段南沟社区', '11号楼3单元401']))
})

test('找网格员 begins with the worker of her own building', async () => {
  places.value = [{ code: 'b', tier: 'building', parent: '二' }] as typeof places.value
  onTestFinished(() => void (places.value = []))
  const grids = ['一', '二'].map(code => ({ code, name: { zh: code }, workers: [`网格员${code}`], number: '1' }))
  const { page, texts } = open(MyCommunity, { '/offices/c': { ...ANSWERS['/offices/g'], grids } }, { grid: null })
  page.querySelector('dialog')!.showModal = () => {}
  page.querySelector<HTMLElement>('.tiles button')!.click()
  await waitFor(() => expect(texts('dialog h3')[0]).toBe('网格员二'))
})

test('a case that needs her is a to-do with one button, and is not listed again', async () => {
  const items = [
    aCase('灯不亮', { asks_you: true, state: 'awaiting_reporter' }),
    aCase('高龄津贴', { state: 'awaiting_reporter' }),
    aCase('纸箱', { state: 'checked' }),
    aCase('门关不上', {}),
  ]
  const { page, texts } = open(MyCommunity, { '/cases': { items } })
  await waitFor(() => expect(texts(BUTTONS)).toEqual(['去回答', '去补交', '去确认']))
  expect(page.querySelectorAll('a[href^="/cases/"]')).toHaveLength(items.length)
})

test.each([
  [null, ['去投票', '去签字']],
  [true, ['去投票']],
])('a vote waits for her, and so do minutes until she has signed them: %s', async (signed, buttons) => {
  const { server, texts } = open(MyCommunity, {
    '/me/votes': { items: [{ vote_id: 'v', title: '关大门', state: 'open' }] },
    '/votes/v/entitlements': { items: [{ entitlement_id: 'e' }] },
    '/hearings': { items: [{ hearing_id: 'h', title: '幼儿园', state: 'closed' }] },
    '/hearings/h/registrations': { minutes: '笔录', items: [{ present: true, signed }] },
  })
  await waitFor(() => expect(server.received.map(({ path }) => path)).toContain('/hearings/h/registrations'))
  await waitFor(() => expect(texts(BUTTONS)).toEqual(buttons))
})

test('a neighbour without a sign of life comes first, and the fourth to-do is folded away', async () => {
  const items = ['一', '二', '三'].map(text => aCase(text, { asks_you: true }))
  const { page, texts } = open(MyCommunity, { '/cases': { items }, '/watches': { items: [aWatch('missed')] } })
  await waitFor(() => expect(texts(BUTTONS)).toEqual(['去看看', '去回答', '去回答']))
  page.querySelector<HTMLElement>('[aria-label=待您处理] button')!.click()
  await waitFor(() => expect(texts(BUTTONS)).toHaveLength(4))
})

test('a watch that is not due is no to-do, and can still be opened', async () => {
  const { page, texts } = open(MyCommunity, { '/watches': { items: [aWatch('open')] } })
  await waitFor(() => expect(page.querySelector('a[href^="/watches"]')).not.toBeNull())
  expect(texts(BUTTONS)).toEqual([])
})

test('the home page of a window code asks for nothing that it would be refused', async () => {
  const { page, server } = open(MyCommunity, {}, { by_window_code: true })
  await waitFor(() => expect(page.textContent).toContain('还没有上报'))
  const paths = server.received.map(({ path }) => path.split('?')[0]!)
  expect(paths.filter(path => !/^\/(cases|district|offices\/g|\w+\/public)$/.test(path))).toEqual([])
})

test('长辈模式 has three actions, and counts what needs her', async () => {
  setElder(true)
  const { texts } = open(MyCommunity, { '/cases': { items: [aCase('灯不亮', { asks_you: true })] } })
  await waitFor(() => expect(texts('.large small')[1]).toBe('1件待您处理'))
  expect(texts('.large b')).toEqual(['上报问题', '我的事', '打电话'])
})

test.each([
  ['a resident', {}, [], true],
  ['a resident of a district without them', {}, ['applications', 'care'], false],
  ['a guest', { guest: 'phone', community: null, grid: null }, [], false],
  ['a window code', { by_window_code: true }, [], false],
])('办事 offers applications and volunteers only to those who can use them: %s', async (_, who, unused, isOffered) => {
  const { page } = open(ApplyPage, { '/district': { unused_parts: unused }, '/volunteers': { tasks: [] } }, who)
  await waitFor(() => expect(district.value).not.toBeNull())
  expect(page.textContent).toContain('请人代办')
  expect(['办事申请', '请志愿者帮忙'].map(text => page.textContent.includes(text))).toEqual([isOffered, isOffered])
})

test('somebody off the register gets the numbers and announcements of the building that she has chosen', async () => {
  places.value = [{ code: 'b', tier: 'building', parent: 'g', name_zh: '1号楼' }] as typeof places.value
  onTestFinished(() => void ((places.value = []), chooseNeighbourhood('')))
  chooseNeighbourhood('b')
  const announced = { items: [{ announcement_id: 'a', text: '今晚停水', made_at: '2026-01-05T08:00Z', places: [] }] }
  const { page } = open(MyCommunity, { '/announcements/public': announced }, { community: null, grid: null })
  page.querySelector('dialog')!.showModal = () => {}
  await waitFor(() => expect(page.textContent).toContain('今晚停水'))
  page.querySelector<HTMLElement>('.tiles button')!.click()
  await waitFor(() => expect(page.querySelector('a[href="tel:00001"]')).not.toBeNull())
})

test('a winner is led to her account, an election committee to its letters, a supervisor to the books', async () => {
  const terms = [
    { election_id: 'won', posts: [{ is_yours: true, is_active: false }] },
    { election_id: 'led', posts: [{ invite_by: 'letter' }] },
  ]
  const { texts } = open(MyCommunity, { '/me/offices': { terms, supervised: ['c'] } })
  await waitFor(() => expect(texts('a[href="/office/won"]').join()).toContain('您已当选居委会成员'))
  expect(texts('a[href="/office/led"]').join()).toContain('有当选人还没有启用账号')
  expect(texts('a[href="/books/c"]').join()).toContain('查阅社区账目')
})
