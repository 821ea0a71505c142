import { expect, it } from 'vitest'
import { splitAtMatches } from '../src/ui/highlight'

it.each([
  ['门口乱停车了', ['乱停', '停车'], '门口[乱停车]了'],
  ['𠮷３号ＬＥＤ<b>', ['led', '3'], '𠮷[３]号[ＬＥＤ]<b>'],
  ['…路灯，路灯', ['路灯'], '…[路灯]，[路灯]'],
])('highlights the words that were found in %s', (text, words, shown) => {
  const pieces = splitAtMatches(text, words).map(each => (each.isMatch ? `[${each.text}]` : each.text))
  expect(pieces.join('')).toBe(shown)
})
