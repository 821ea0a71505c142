import { beforeEach, expect, test } from 'vitest'
import { reactive } from 'vue'
import type { CategoryView } from '../src/api/types'
import CategoryFields from '../src/desk/reference/categories/CategoryFields.vue'
import { describeVacancies } from '../src/desk/reference/categories/rows'
import { sortAsTree } from '../src/desk/reference/categories/tree'
import ChangeList from '../src/desk/reference/ChangeList.vue'
import { findItem, items } from '../src/desk/reference/data'
import { changedFields, toFormFields } from '../src/desk/reference/itemForm'
import { within } from './controls'
import { mount } from './pages'

const TRAITS = { procedure: 'repair', purposes: ['gas_leak'], flags: ['publishable'], resembles: '0402' }
const TASK = { kind: 'E', department: 'RQS', urgency: 'U', limit: '2h', small: true, traits: TRAITS }
const TREE = [
  { code: '637', parent: '41', name_zh: '管道气事故', name_en: 'gas', ...TASK },
  { code: '41', parent: 'A', name_zh: '管线' },
  { code: 'A', parent: null, name_zh: '安全' },
  { code: '9', parent: 'A', name_zh: '消防' },
] as CategoryView[]

beforeEach(() => {
  items.value = TREE.map(value => ({ kind: 'category', key: `category/${value.code}`, isClosed: false, value }))
})

function open(code = '') {
  const [item, page] = [findItem('category', code), document.body.appendChild(document.createElement('div'))]
  const fields = reactive(toFormFields(item))
  mount(page, CategoryFields, { item, modelValue: fields })
  const { fill, tick } = within(page)
  return { page, fill, tick, sent: () => changedFields('category', item, fields) }
}

test('the tree follows the parents, whatever the codes', () => {
  expect(sortAsTree(TREE).map(each => `${each.groups.length}:${each.category.code}`)).toEqual([
    '0:A',
    '1:9',
    '1:41',
    '2:637',
  ])
})

test('the form asks what a new name means, and a new meaning starts empty', async () => {
  const { page, fill, tick, sent } = open('637')
  expect([sent(), page.textContent.includes('只是改名')]).toEqual([{}, false])
  await fill('#name-zh', '图书馆')
  await tick('改作他用')
  await tick('申请办事')
  expect(sent()).toMatchObject({
    new_meaning: true,
    procedure: 'application',
    purposes: [],
    flags: [],
    resembles: '',
    small: false,
  })
  expect(sent()).not.toHaveProperty('name_en')
  await tick('只是改名')
  expect(sent()).toEqual({ name_zh: '图书馆', new_meaning: false })
})

test('a new category is filled in from the standard one, and takes a purpose only if that is ticked', async () => {
  const { page, fill, tick, sent } = open()
  await fill('#parent', '41')
  await fill('#resembles', '0402')
  expect(sent()).toMatchObject({ parent: '41', group: false, urgency: 'U', limit: '2小时', purposes: [] })
  await tick('燃气泄漏救援（现为“管道气事故”）')
  expect(sent()).toMatchObject({ purposes: ['gas_leak'], flags: ['publishable', 'outage'] })
  await tick('矛盾纠纷：')
  expect(sent()).toMatchObject({ flags: ['counted_as_dispute'] })
  expect(page.textContent).not.toContain('可选入公开列表')
})

test('a change names traits, groups and a new meaning in words', () => {
  const page = document.createElement('div')
  const fields = [
    { field: 'parent', before: '41', after: '9' },
    { field: 'purposes', before: 'gas_leak,fire', after: null },
    { field: 'meaning', before: '1', after: '2' },
  ]
  mount(page, ChangeList, { changes: [{ kind: 'category', code: '637', name_zh: '图书馆', fields }], showNames: true })
  expect(page.textContent).toMatch(/管线.*消防.*燃气泄漏救援、火灾爆炸救援.*改作他用/)
})

test('the list warns of the purposes that no category has', () => {
  expect(describeVacancies()).toContain('没有类别负责电梯困人救援、')
})
