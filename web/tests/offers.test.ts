import { expect, test } from 'vitest'
import { availableOffers } from '../src/desk/reference/offers'
import offers from '../src/desk/reference/offers.json'
import { rankCategories } from '../src/words/everyday'

const known = (code: string, name_zh = '') => ({ code, name_zh, valid_to: null })

test('an offer never replaces or repeats a category of the district', () => {
  const own = [known('02'), known('0280', '充电桩'), known('0207', '公交服务')]
  expect(availableOffers(own, ['0281']).map(each => each.code)).toEqual(['0282', '0284'])
})

test.each([
  ['家里没电了', '0280'],
  ['宽带断了', '0281'],
  ['孩子怎么落户', '0580'],
])('an adopted category is found by “%s”', (text, code) => expect(rankCategories(text, offers)[0]).toBe(code))
