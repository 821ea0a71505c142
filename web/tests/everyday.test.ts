import { expect, test } from 'vitest'
import table from '../../services/registry/data/categories.csv?raw'
import { rankCategories, suggestCategory } from '../src/words/everyday'

const CATEGORIES = table
  .split('\n')
  .map(line => line.split(','))
  .filter(([code]) => /^\d{4}$/.test(code!))
  .map(([code, , zh, en]) => ({ code: code!, name_zh: zh!, name_en: en!, traits: { resembles: code! } }))

test.each([
  ['暖气', '0303'],
  ['下水道', '0205'],
  ['灯不亮', '0202'],
  ['垃圾', '0101'],
  ['狗', '0503'],
  ['鸡', '0503'],
  ['停水', '0204'],
  ['老鼠', '0905'],
  ['马桶', '0302'],
  ['违建', '0104'],
  ['3号楼门口的灯两晚不亮了，老人摸黑走', '0202'],
  ['家里暖气一点都不热', '0303'],
  ['楼下的下水道又堵了', '0205'],
  ['The street lamp is dark', '0202'],
])('%s suggests %s first', (text, code) => expect(rankCategories(text, CATEGORIES)[0]).toBe(code))

test.each(['', ' ', '你好', '(.*'])('"%s" suggests nothing', text =>
  expect(rankCategories(text, CATEGORIES)).toEqual([]),
)

test("a district's own category is found by its name, and a closed one is not", () => {
  const own = { code: '9901', name_zh: '充电桩故障', name_en: 'charging point' }
  expect(rankCategories('充电桩坏了', [own])).toEqual(['9901'])
  expect(rankCategories('暖气', [own])).toEqual([])
})

test('a category gets the words of the one that it resembles, and none by its code', () => {
  const own = [
    { code: '0303', name_zh: '共享单车', name_en: '' },
    { code: '61', name_zh: '集中供热', name_en: '', traits: { resembles: '0303' } },
  ]
  expect(rankCategories('暖气', own)).toEqual(['61'])
})

test('of several that resemble one standard category, the one that the text names is offered', () => {
  const lamps = ['灯杆倾斜', '路灯', '路灯控制柜'].map((name_zh, at) => ({
    code: `L${at}`,
    name_zh,
    name_en: '',
    traits: { resembles: '0202' },
  }))
  const own = [...CATEGORIES.filter(each => each.code !== '0202'), ...lamps]
  const offers = ['路灯不亮', '灯杆倾斜了', '晚上只能摸黑'].map(text => suggestCategory(text, own))
  expect(offers).toEqual(['L1', 'L0', undefined])
})
