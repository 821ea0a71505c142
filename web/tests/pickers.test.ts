import { beforeEach, expect, test } from 'vitest'
import { nextTick } from 'vue'
import type { CategoryView } from '../src/api/types'
import { findCategoryServing, selectableCategories } from '../src/district/categories'
import CategoryField from '../src/pickers/CategoryField.vue'
import CategoryFinder from '../src/pickers/CategoryFinder.vue'
import { toCategoryItems, toDepartmentItems } from '../src/pickers/items'
import PlaceOptions from '../src/pickers/PlaceOptions.vue'
import { categories } from '../src/session/session'
import { labelItem } from '../src/ui/finder/item'
import { rankItems } from '../src/ui/finder/ranking'
import { within } from './controls'
import { mount } from './pages'

const group = (code: string, parent: string | null, name: string) =>
  ({ code, parent, name_zh: name, name_en: name }) as CategoryView
const leaf = (code: string, parent: string, name: string, more: Partial<CategoryView> = {}) =>
  ({ ...group(code, parent, name), department: 'A', ...more }) as CategoryView
const department = (code: string, name: string, number: string) => ({ code, name_zh: name, name_en: name, number })

beforeEach(() => {
  categories.value = [
    group('1', null, '环境'),
    group('11', '1', '噪声'),
    leaf('602', '11', '其他'),
    leaf('160', '11', '工地噪声'),
    leaf('603', '11', '噪声扰民', { street_leads: true }),
    group('2', null, '交通'),
    leaf('60', '2', '噪声'),
    leaf('7', '2', '其他', { traits: { purposes: ['errand'] } }),
  ]
})

const find = (typed: string) => rankItems(toCategoryItems(selectableCategories.value), typed).map(({ key }) => key)
const lines = (page: Element) => [...page.querySelectorAll('li')].map(each => each.textContent.trim())

function show(component: typeof CategoryField | typeof CategoryFinder, props: Record<string, unknown> = {}) {
  const page = document.body.appendChild(document.createElement('div'))
  mount(page, component, { label: '类别', ...props })
  return page
}

const type = (page: Element, text: string) => within(page).fill('[type=search]', text)

async function press(input: Element | null, key: string) {
  input!.dispatchEvent(new KeyboardEvent('keydown', { key }))
  await nextTick()
}

test.each([
  ['噪声', ['60', '603', '160', '602']],
  ['60', ['60', '602', '603', '160']],
  ['６０２', ['602']],
  ['交通 其他', ['7']],
  ['gdzs', ['160']],
])('"%s" finds an exact match, then a beginning, a part and a group', (typed, codes) =>
  expect(find(typed)).toEqual(codes),
)

test('the picker shows the tree, and each result of a search its path', async () => {
  const page = show(CategoryFinder)
  expect(lines(page)).toEqual(['环境', '噪声', '其他', '工地噪声', '噪声扰民', '交通', '噪声', '其他'])
  await type(page, '其他')
  expect(lines(page)).toEqual(['其他环境 › 噪声', '其他交通'])
})

test('a number is picked only by Enter, so that a longer one can be typed', async () => {
  const chosen: string[] = []
  const page = show(CategoryFinder, { onChosen: (code: string) => chosen.push(code) })
  for (const typed of ['6', '60', '602']) await type(page, typed)
  await press(page.querySelector('input'), 'Enter')
  expect(chosen).toEqual(['602'])
})

test('a tree of 400 categories starts closed, and opens by keyboard', async () => {
  categories.value = [...categories.value, ...Array.from({ length: 400 }, (_, n) => leaf(`x${n}`, '2', `事项${n}`))]
  const page = show(CategoryFinder)
  expect(lines(page)).toEqual(['▸ 环境', '▸ 交通'])
  for (const key of ['Enter', 'ArrowDown', 'Enter']) await press(page.querySelector('input'), key)
  expect(lines(page)).toEqual(['▾ 环境', '▾ 噪声', '其他', '工地噪声', '噪声扰民', '▸ 交通'])
})

test('a filter can choose a group of the second level', async () => {
  const chosen: string[] = []
  const onChange = (code: string) => chosen.push(code)
  const page = show(CategoryField, { modelValue: '', withGroups: true, 'onUpdate:modelValue': onChange })
  await press(page.querySelector('input'), 'Enter')
  await type(page, '噪声')
  await press(page.querySelector('[type=search]'), 'Enter')
  expect(chosen).toEqual(['11'])
})

test('a chosen category that has a namesake is shown with its groups', () => {
  const items = toCategoryItems(selectableCategories.value)
  expect(['602', '160'].map(code => labelItem(items, code))).toEqual(['环境 › 噪声 › 其他', '工地噪声'])
})

test('the street office of the place is named as one lead', () => {
  const items = toCategoryItems(selectableCategories.value, { departments: [department('A', '环保局', '1')] })
  expect(items.slice(1, 3).map(({ hint }) => hint)).toEqual(['环保局', '事发地街道办事处'])
})

test('departments are found by their own numbers, which tell namesakes apart', () => {
  const items = toDepartmentItems([department('A', '综合办', '120'), department('B', '综合办', '12')])
  expect(rankItems(items, '12').map(({ key, hint }) => [key, hint])).toEqual([
    ['B', '12'],
    ['A', '120'],
  ])
})

test('a purpose finds its category under any code, or none', () =>
  expect([findCategoryServing('errand'), findCategoryServing('general_enquiry')]).toEqual(['7', null]))

test('a drop-down list has communities under their streets, and the directly governed ones first', () => {
  const place = (code: string, tier: string, street?: string) => ({ code, tier, street, name_zh: code, name_en: code })
  const places = [
    ...[place('王村', 'community', '北山镇'), place('东风', 'community'), place('李村', 'community', '北山镇')],
    place('北山镇', 'street'),
  ]
  const page = document.createElement('select')
  mount(page, PlaceOptions, { places })
  const shown = [...page.querySelectorAll('option')].map(each => [each.closest('optgroup')?.label, each.value])
  expect(shown).toEqual([[undefined, '东风'], ...['北山镇', '王村', '李村'].map(each => ['北山镇', each])])
})
