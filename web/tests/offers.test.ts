import { expect, test } from 'vitest'
import table from '../../services/registry/data/categories.csv?raw'
import standard from '../src/desk/reference/categories/standard.json'
import { availableOffers } from '../src/desk/reference/offers'
import { rankCategories } from '../src/words/everyday'

const group = (code: string, name_zh: string) => ({ code, name_zh, parent: null, valid_to: null, department: null })
const leaf = (code: string, name_zh: string, resembles: string | null = null, department = 'SFJ') => ({
  ...group(code, name_zh),
  parent: 'G',
  department,
  traits: { resembles },
})

test('an offer never replaces or repeats a category of the district', () => {
  const own = [group('02', '市政部件'), leaf('0280', '充电桩'), leaf('0207', '公交服务'), leaf('9', '的士', '0284')]
  const offers = availableOffers(own, [{ code: '0281', name_zh: '通信线路与信号' }])
  expect(offers.map(each => [each.code, each.place])).toEqual([
    ['0280', { parent: '02' }],
    ['0282', { parent: '02', code: '0282' }],
  ])
})

test('an offer goes to the group with its neighbours, and not to one that merely has our code', () => {
  const own = [group('01', '文化旅游'), group('02', '劳动保障'), group('G', '环卫'), leaf('7', '垃圾', '0101')]
  expect(availableOffers(own, []).map(each => [each.code, each.place])).toEqual([['0180', { parent: 'G' }]])
})

test('disputes are offered to the community unless the district has chosen a lead itself', () => {
  const own = [leaf('A', '家事', '0601'), leaf('B', '邻里', '0602', 'ZFW'), leaf('0603', '普法宣传')]
  expect(availableOffers(own, []).map(each => each.own?.code)).toEqual(['A'])
})

test('the client knows the standard categories as the server does', () => {
  const rows = table
    .trim()
    .split('\n')
    .slice(1)
    .map(line => line.split(/,(?=(?:[^"]*"[^"]*")*[^"]*$)/).map(cell => cell.replace(/"/g, '')))
  expect(standard.map(each => Object.values(each).map(value => [value].flat().join(' ')))).toEqual(
    rows.map(row => [...row.slice(0, 8), ...row.slice(13), String(row[12] === 'yes')]),
  )
})

test.each([
  ['家里没电了', '0280'],
  ['宽带断了', '0281'],
  ['孩子怎么落户', '0580'],
])('an adopted category is found by “%s”', (text, code) => {
  const adopted = standard.filter(each => each.recommended).map(each => ({ ...each, traits: { resembles: each.code } }))
  expect(rankCategories(text, adopted)[0]).toBe(code)
})
