import { expect, test } from 'vitest'
import { leadOptions } from '../src/desk/triage/leads'

test('the likely departments come first, in their order and only once', () => {
  const departments = ['A', 'B', 'C', 'D'].map(code => ({ code, name_zh: code, name_en: code, removed: code === 'D' }))
  expect(leadOptions(departments, ['C', 'D', 'B']).map(({ key }) => key)).toEqual(['C', 'B', '', 'A'])
})
