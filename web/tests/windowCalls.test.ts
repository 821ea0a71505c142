import { afterEach, expect, onTestFinished, test, vi } from 'vitest'
import { callAs } from '../src/api/call'
import type { PlaceView } from '../src/api/types'
import { clearCaller } from '../src/desk/calls/caller'
import PlaceSuggestions from '../src/desk/triage/PlaceSuggestions.vue'
import Window from '../src/desk/window/Window.vue'
import { uuid } from '../src/lib/uuid'
import { places } from '../src/session/session'
import { enter, within } from './controls'
import { mount, openAs } from './pages'
import { caseView } from './panes'
import { refusal } from './server'
import { waitFor, waitUntil } from './waiting'

vi.mock('../src/desk/Frame.vue', () => ({
  default: (_: object, { slots }: { slots: { default: () => unknown } }) => slots.default(),
}))
afterEach(clearCaller)

const PHONE = '12087650003'
const BUILDING = { code: 'b2', tier: 'building', parent: 'g1', name_zh: '一区2号楼' }
const GRIDS = ['g1', 'g2'].map(code => ({ code, tier: 'grid', name_zh: `网格${code}` }))
const NAMES_BUILDING = { '/reference/places/search': { items: [BUILDING] } }
const RESIDENT = { '/people/callers': { account_id: 'resident', name: '王桂兰', grid: 'g2' } }

async function takeCall(answers: Record<string, object> = {}) {
  callAs(uuid())
  places.value = [...GRIDS, BUILDING] as PlaceView[]
  const { page, posted } = openAs(
    'hotline',
    Window,
    {},
    {
      '/people/callers': refusal(404, 'not_found'),
      '/people/callers/notes': { caller: 'noted' },
      '/cases': { case_id: 'c', number: 'N-1' },
      ...answers,
    },
  )
  await within(page).fill('反映什么问题', '路灯不亮')
  return {
    page,
    posted,
    says: within(page).says,
    async send(to = '/cases') {
      await within(page).submit()
      return waitUntil(() => posted().find(([path]) => path === to)?.[1])
    },
  }
}

test('a resident who calls has the case as her own, in the grid of her home', async () => {
  const { page, says, send } = await takeCall(RESIDENT)
  await within(page).fill('对方的电话', PHONE)
  await says('将按来电人的住址上报')
  expect(page.querySelector('#name')).toBeNull()
  expect(await send()).toMatchObject({ caller: 'resident', grid: 'g2' })
  await says('已上报，编号N-1')
  expect((await within(page).field('对方的电话')).value).toBe('')
})

test('somebody else at her number gets neither her account nor her home', async () => {
  const { page, send, posted } = await takeCall({ ...RESIDENT, ...NAMES_BUILDING })
  await within(page).fill('对方的电话', PHONE)
  await within(page).press('不是本人')
  await within(page).fill('怎么称呼', '李先生')
  expect(await send()).toMatchObject({ caller: 'noted', grid: 'g1' })
  expect(posted()).toContainEqual(['/people/callers/notes', { phone: PHONE, name: '李先生' }])
})

test('a call without a place is taken, and gets no made-up one', async () => {
  const { send, says } = await takeCall()
  await says('记为地点不明')
  const report = await send()
  expect(report).toMatchObject({ elsewhere: true })
  expect(report).not.toHaveProperty('grid')
})

test('a call without a number is reported openly, in the grid of its typed address', async () => {
  const { page, send } = await takeCall(NAMES_BUILDING)
  await enter(page.querySelector('#address')!, '一区二栋')
  const report = await send()
  expect(report).toMatchObject({ anonymous: true, grid: 'g1', address: '一区二栋' })
  expect(report).not.toHaveProperty('confidential')
})

test('the dispatcher confirms the building that an address names', async () => {
  const view = caseView({ grid: 'g1', address: '一区二栋' })
  const { page, posted } = openAs('dispatcher', PlaceSuggestions, { view, text: '长椅断了' }, NAMES_BUILDING)
  await within(page).press('就在一区2号楼')
  await waitFor(() => expect(posted()[1]).toMatchObject(['/cases/c/place', { building: 'b2' }]))
})

test('an earlier answer is given again, and shared if that is ticked', async () => {
  const { page, send } = await takeCall({ '/answers/search': { items: [{ answer: '带身份证办理。' }] } })
  await within(page).press('照此答复')
  await within(page).press('加入答复库')
  expect(await send('/questions')).toMatchObject({ text: '路灯不亮', answer: '带身份证办理。', shared: true })
})

test('a call stays in the form while another page is open', async () => {
  callAs(uuid())
  const page = document.body.appendChild(document.createElement('div'))
  onTestFinished(() => page.remove())
  const leave = mount(page, Window)
  await within(page).fill('对方的电话', PHONE)
  await within(page).fill('反映什么问题', '台阶裂了')
  leave()
  mount(page, Window)
  await waitFor(async () => expect((await within(page).field('反映什么问题')).value).toBe('台阶裂了'))
  expect((await within(page).field('对方的电话')).value).toBe(PHONE)
})
