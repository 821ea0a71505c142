import { expect, test, vi } from 'vitest'
import { h, type Component } from 'vue'
import type { CategoryView, PlaceView } from '../src/api/types'
import Case from '../src/case/Case.vue'
import PhoneCase from '../src/case/PhoneCase.vue'
import '../src/case/progress/CaseProgressButton.vue'
import IncidentProgressButton from '../src/incident/IncidentProgressButton.vue'
import { copyText } from '../src/lib/clipboard'
import { categories, places } from '../src/session/session'
import KeyScope from '../src/ui/KeyScope.vue'
import { openAs } from './pages'
import { caseView } from './panes'
import { waitFor, waitUntil } from './waiting'

const named = (code: string, name: string, more = {}) => ({ code, name_zh: name, name_en: name, ...more })
const ANSWERS = {
  '/reference/departments': { items: [named('CGJ', '城管局')] },
  '/public-categories': { categories: ['lamp'] },
}
const LAMP = {
  text: '我是老李，门口路灯不亮',
  address: '5号楼501',
  household: 'h501',
  grid: 'g1',
  building: { code: 'b5' },
  category: 'lamp',
  traits: { flags: ['publishable'] },
  state: 'in_progress',
  lead: 'CGJ',
  due_at: '2099-03-04T09:00:00Z',
}

function open(component: Component, role: string, props: object) {
  places.value = [
    named('g1', '一网格', { tier: 'grid', parent: 'c' }),
    ...[5, 6].map(n => named(`b${n}`, `四矿小区${n}号楼`, { tier: 'building', parent: 'g1' })),
    named('c', '段南沟', { tier: 'community' }),
  ] as PlaceView[]
  categories.value = [named('lamp', '路灯'), named('gambling', '赌博')] as CategoryView[]
  // Two cases at once would share their keys.
  return openAs(
    role,
    () =>
      h(
        'div',
        h(KeyScope, { off: true }, () => h(component, { ...props })),
      ),
    {},
    ANSWERS,
  )
}

test.each([Case, PhoneCase])("a case's line has its building, kind, state, department and limit", async component => {
  const writeText = vi.spyOn(navigator.clipboard, 'writeText')
  const button = await open(component, 'grid_worker', { view: caseView(LAMP) }).button('复制进展')
  await waitUntil(() => /5号楼.*城管局/.test(button.title))
  button.click()
  expect(writeText).toHaveBeenCalledWith(
    '【四矿小区5号楼 路灯】正在处理，承办单位：城管局，办理期限：2099年3月4日 17:00。编号140303-1',
  )
})

test('a line names no building for a category that the district has not made public', async () => {
  const listed = await open(Case, 'grid_worker', { view: caseView(LAMP) }).button('复制进展')
  const view = caseView({ ...LAMP, category: 'gambling' })
  const button = await open(Case, 'grid_worker', { view }).button('复制进展')
  await waitUntil(() => listed.title.includes('5号楼') && button.title.includes('城管局'))
  expect(button.title).toMatch(/^【[^楼]*一网格 赌博】/)
})

test.each([
  ['dispatcher', { confidential: true }],
  ['dispatcher', { restriction: { audience: 'centre' } }],
  ['dispatcher', { restriction: { procedure: 'complaint' } }],
  ['dispatcher', { kept_for: 'later_words' }],
  ['dispatcher', { traits: { flags: [] } }],
  ['dispatcher', { state: 'reported' }],
  ['resident', {}],
])('a %s is offered no line of a case with %j', async (role, changes) => {
  const shown = open(Case, 'dispatcher', { view: caseView(LAMP) })
  await shown.button('复制进展')
  const { findButton } = open(Case, role, { view: caseView({ ...LAMP, ...changes }) })
  await vi.dynamicImportSettled()
  expect(findButton('复制进展')).toBeUndefined()
})

test("an incident's line names what is still cut off, and is shown if it cannot be copied", async () => {
  vi.spyOn(navigator.clipboard, 'writeText').mockRejectedValue(new Error('denied'))
  document.execCommand = () => false
  const area = { places: ['b5', 'b6'], restored: ['b5'], still_affected: ['b6'] }
  const incident = { ...area, title: '水管抢修', state: 'open', lead: 'CGJ', number: '7', latest: null }
  const { page, button } = open(IncidentProgressButton, 'clerk', { incident })
  const copy = await button('复制进展')
  await waitUntil(() => !copy.disabled)
  copy.click()
  await waitFor(() =>
    expect(page.querySelector('[role=alert] span')?.textContent).toBe(
      '【水管抢修】部分恢复，仍未恢复：段南沟 四矿小区6号楼，承办单位：城管局，恢复时间尚未确定。编号7',
    ),
  )
})

test('over plain HTTP, which has no clipboard, a line is copied by selecting it', async () => {
  vi.stubGlobal('navigator', {})
  let selected = ''
  document.execCommand = () => !!(selected = document.querySelector<HTMLTextAreaElement>('textarea.unseen')!.value)
  expect([await copyText('编号7'), selected]).toEqual([true, '编号7'])
})
