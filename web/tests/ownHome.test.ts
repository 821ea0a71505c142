import { expect, test } from 'vitest'
import { homeChanges, type HomeDraft } from '../src/place/ownHome'
import { emptyPlace } from '../src/place/place'

const OWN = ['b5', 'h101'].map(code => ({ code, name_zh: code, name_en: code }))
const FILLED = { grid: 'b5', home: OWN[1]!, filledHome: 'h101' }
const changes = (given: Partial<HomeDraft>) =>
  homeChanges({ ...emptyPlace(), text: '我家门口积水', filledHome: null, ...given }, OWN)

test.each(['我家门口积水', '家里没水', '屋里不热', 'No water in my flat'])('%s fills in the home', text => {
  expect(changes({ text })).toEqual(FILLED)
})

test.each([
  { text: '邻居家里漏水' },
  { text: '不是我家' },
  { grid: 'g2' },
  { address: '南门' },
  { filledHome: 'h101' },
])('%o leaves the place alone', given => {
  expect(changes(given)).toBeNull()
})

test('the home goes with the words that brought it', () => {
  expect(changes({ ...FILLED, text: '路灯不亮' })).toEqual({ grid: null, home: null, filledHome: null })
})
