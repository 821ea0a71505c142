import { expect, test } from 'vitest'
import { splitTabs } from '../src/desk/frame/tabs'

const divided = (names: string) => {
  const { tabs, more } = splitTabs(names.split(' ').map(name => ({ name, to: name })))
  return [tabs, more].map(desks => desks.map(({ name }) => name).join(' '))
}

test('six tabs keep the first desk, the cockpit and the cases, and what is seldom needed goes first', () => {
  expect(divided('triage approvals announcements conference people organisation cockpit cases')).toEqual([
    'triage approvals conference people cockpit cases',
    'announcements organisation',
  ])
})

test('a desk that two roles share has one tab', () => {
  expect(divided('cockpit imports cockpit')).toEqual(['cockpit imports', ''])
})
