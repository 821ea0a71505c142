import { expect, test } from 'vitest'
import { leadsOf } from '../src/desk/triage/leads'

test('the likely departments come first, in their order and only once', () => {
  const departments = ['A', 'B', 'C', 'D'].map(code => ({ code, name_zh: code, name_en: code, removed: code === 'D' }))
  expect(leadsOf(departments, ['C', 'D', 'B']).map(({ key }) => key)).toEqual(['C', 'B', '', 'A'])
})
