import { expect, onTestFinished, test, vi } from 'vitest'
import type { ApplicationSummary } from '../src/api/types'
import Panel from '../src/case/application/Panel.vue'
import { t } from '../src/case/application/sending/words'
import { findSame } from '../src/case/application/status'
import { account } from '../src/session/session'
import { mount } from './pages'
import { fakeServer, json } from './server'

// The case's page, which has the place for the next step, is not mounted.
vi.mock('../src/case/proceedings/NextStep.vue', () => ({
  default: (_: object, { slots }: { slots: { default: () => unknown } }) => slots.default(),
}))

/** Show a clerk an application whose applicant is absent, and return the labels of its buttons. */
function listButtons(cause: string) {
  fakeServer(() => json({ items: [] }))
  account.value = { account_id: 'clerk', roles: ['clerk'] } as typeof account.value
  onTestFinished(() => void (account.value = null))
  const application = { item: { code: 'allowance', papers: [] }, taken_on: '2026-03-02', to_check: true }
  const actions = ['check_papers', 'discontinue'].map(step => ({ step }))
  const caseView = { state: 'reported', actions: [], absences: [{ part: 'applicant', cause }] }
  const page = document.createElement('div')
  mount(page, Panel, { view: { case_id: 'c1', proceeding: { application }, actions }, caseView, order: undefined })
  return [...page.querySelectorAll('button')].map(button => button.textContent.trim())
}

test('the window ends or passes on the application of the dead, and lists no missing papers', () => {
  const buttons = listButtons('deceased')
  expect(buttons).toEqual(expect.arrayContaining([t.discontinue, t.passOn]))
  expect(buttons).not.toContain(t.check)
})

test('the papers of somebody who has left can still be checked', () => {
  expect(listButtons('moved_away')).toEqual(expect.arrayContaining([t.discontinue, t.check]))
})

test('an undecided or approved application for the same service is found, and a refused one is not', () => {
  const [refused, approved, open] = [
    { item: 'allowance', state: 'answered', finding: 'refused' },
    { item: 'allowance', state: 'closed', finding: 'approved' },
    { item: 'allowance', state: 'reported' },
  ] as ApplicationSummary[]
  expect(findSame([refused!, approved!, open!], 'allowance')).toBe(open)
  expect(findSame([refused!, approved!], 'allowance')).toBe(approved)
  expect(findSame([refused!], 'allowance')).toBeUndefined()
  expect(findSame([open!], 'relief')).toBeUndefined()
})
