import { afterEach, expect, test, vi } from 'vitest'
import { callAs } from '../src/api/call'
import type { Account, DepartmentView, DistrictView } from '../src/api/types'
import { listSections, listTabs } from '../src/desk/desks'
import PaperActions from '../src/desk/window/PaperActions.vue'
import Window from '../src/desk/window/Window.vue'
import { district } from '../src/district/district'
import { departments } from '../src/district/names'
import ApplyPage from '../src/phone/apply/ApplyPage.vue'
import { account } from '../src/session/session'
import { openAs } from './pages'
import { fakeServer, json, offline } from './server'

vi.mock('../src/desk/Frame.vue', () => ({
  default: (_: unknown, { slots }: { slots: { default(): unknown } }) => slots.default(),
}))
vi.mock('../src/phone/Frame.vue', () => import('../src/desk/Frame.vue'))

const ALL = ['votes', 'funds', 'applications', 'care', 'partners']
let accounts = 0

function sitDown(role: string, unused_parts: string[]) {
  const account_id = `account ${accounts++}`
  callAs(account_id)
  account.value = { account_id, roles: [role], community: 'c02' } as Account
  district.value = { unused_parts } as DistrictView
}
const tabs = (section: 'intake' | 'decisions') => listTabs(section).map(({ name }) => name)
afterEach(() => (district.value = null))

test('a district that uses every part asks for nothing, and a clerk has seven sections', () => {
  const server = fakeServer(offline)
  sitDown('clerk', [])
  expect(listSections()).toHaveLength(7)
  expect([...tabs('intake'), ...tabs('decisions')]).toEqual(expect.arrayContaining(['applications', 'papers']))
  expect(server.received).toEqual([])
})

test.each([
  ['certified', false],
  ['counting', true],
])('without votes, paper ballots are listed while a vote is %s: %s', async (state, isListed) => {
  const server = fakeServer(({ path }) => json({ items: path.startsWith('/votes') ? [{ state }] : [] }))
  sitDown('clerk', ALL)
  expect(tabs('intake')).not.toContain('applications')
  expect(tabs('decisions')).not.toContain('papers')
  await expect.poll(() => server.received).toHaveLength(2)
  await new Promise(resolve => setTimeout(resolve, 50))
  await expect.poll(() => tabs('decisions').includes('papers')).toBe(isListed)
})

test('a list stays if nobody can say that it is empty', async () => {
  fakeServer(offline)
  sitDown('dispatcher', ALL)
  await expect.poll(() => tabs('decisions')).toContain('elections')
})

test.each([
  ['CGJ', true],
  ['SKWY', false],
])('an officer of %s has the tab of tasks for communities: %s', (department, isListed) => {
  departments.value = [{ code: 'CGJ' }, { code: 'SKWY', is_local: true }] as DepartmentView[]
  account.value = { roles: ['department'], department } as Account
  expect(listTabs('cases').some(({ name }) => name === 'tasks')).toBe(isListed)
})

test.each([[[]], [ALL]])('the window and the phone offer applications and care unless unused: %j', unused_parts => {
  sitDown('clerk', unused_parts)
  const answers = { '/district': { unused_parts } }
  const desk = openAs('clerk', Window, {}, answers).page.textContent
  const paper = openAs('clerk', PaperActions, {}, answers).page.textContent
  const phone = openAs('resident', ApplyPage, {}, answers).page.textContent
  const offered = [desk.includes('办事申请：'), paper.includes('守望结对'), phone.includes('办事申请')]
  expect(offered).toEqual(Array(3).fill(!unused_parts.length))
})
