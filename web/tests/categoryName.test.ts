import { beforeEach, expect, test } from 'vitest'
import type { CategoryView, OrderView } from '../src/api/types'
import { createNames } from '../src/case/names'
import { caseTitle, orderTitle } from '../src/district/caseTitle'
import { nameOfCategory } from '../src/district/categoryName'
import { groupCategories } from '../src/phone/nearby/categoryGroups'
import { categories } from '../src/session/session'

const called = (name: string) => ({ name_zh: name, name_en: name })
const category = (code: string, parent: string | null, name: string, rest = {}) =>
  ({ code, parent, ...called(name), ...rest }) as CategoryView
const [BEFORE, ON_THE_DAY] = ['2026-01-10T02:00:00Z', '2026-06-01T02:00:00Z']

beforeEach(() => {
  const earlier_names = [
    { ...called('井盖'), until: '2026-03-01', meaning: 1 },
    { ...called('井盖缺失'), until: '2026-06-01', meaning: 1 },
  ]
  categories.value = [category('7', null, '公共自行车', { traits: { meaning: 3 }, earlier_names })]
})

test('a case is named by the meaning that it got, or by the code if that has no name', () => {
  const titles = [1, 2, 3, 4].map(meaning => caseTitle('', { category: '7', traits: { meaning } }))
  expect(titles).toEqual(['井盖缺失', '7', '公共自行车', '7'])
  expect(nameOfCategory({ category: '7' })).toBe('公共自行车')
})

test("a case's page takes the name of the day, but never one of another meaning", () => {
  const name = (meaning: number, at: string) =>
    createNames(
      () => [],
      () => ({ category: '7', meaning }),
    ).category('7', at)
  expect([name(1, BEFORE), name(1, ON_THE_DAY), name(3, BEFORE)]).toEqual(['井盖', '井盖缺失', '公共自行车'])
})

test('an order that states no meaning has the name of the day on which it was offered', () => {
  expect(orderTitle({ category: '7', offered_at: BEFORE } as OrderView, {})).toBe('井盖')
})

test('of 370 categories, the nearby filter offers those of the matters, under their groups', () => {
  const leaves = Array.from({ length: 370 }, (_, n) => category(`c${n}`, n % 2 ? 'a' : 'b', `类${n}`))
  categories.value = [category('a', null, '市容'), category('b', 'a', '环卫'), ...leaves]
  const matters = ['c10', 'c1', 'c2', 'c10'].map(code => ({ category: code }))
  const names = Object.fromEntries(leaves.map(each => [each.code, { zh: each.name_zh, en: each.name_en }]))
  expect(groupCategories(matters, names).map(each => [each.label, each.options.map(({ label }) => label)])).toEqual([
    ['市容', ['类1']],
    ['市容 › 环卫', ['类2', '类10']],
  ])
})
