import { expect, onTestFinished, test } from 'vitest'
import Panel from '../src/case/application/Panel.vue'
import { t } from '../src/case/application/sending/words'
import ApplyForm from '../src/phone/apply/ApplyForm.vue'
import { account } from '../src/session/session'
import { mount } from './pages'
import { fakeServer, json } from './server'

const SERVICE = { code: 'allowance', name: '高龄津贴', papers: [], department: 'COM', working_days: 5 }
const MEMBERS = ['daughter', 'mother'].map(name => ({ person_id: name, name }))

/** Show the daughter the application that she made for her mother, and return its button for applying again. */
function findButton(finding: string) {
  fakeServer(() => json({ items: [] }))
  account.value = { account_id: 'daughter', roles: ['resident'] } as typeof account.value
  onTestFinished(() => void (account.value = null))
  const proceeding = {
    application: { item: SERVICE },
    conclusion: { finding },
    persons: [{ part: 'applicant', person_id: 'mother' }],
  }
  const page = document.createElement('div')
  const caseView = { mine: true, state: 'closed', actions: [] }
  mount(page, Panel, { view: { case_id: 'c1', proceeding, actions: [] }, caseView, order: undefined })
  return [...page.querySelectorAll('button')].find(button => button.textContent.trim() === t.applyAgain)
}

function chosenApplicants(members: object[]) {
  const page = document.createElement('div')
  mount(page, ApplyForm, { service: SERVICE, members })
  return [...page.querySelectorAll<HTMLInputElement>('input[type=radio]')].map(({ checked }) => checked)
}

test('a refused application leads to a new one for the same service and person', () => {
  findButton('refused')!.click()
  expect(location.pathname).toBe('/apply/allowance')
  expect(chosenApplicants(MEMBERS)).toEqual([false, true])
  expect(chosenApplicants(MEMBERS)).toEqual([false, false])
})

test('an approved application does not offer to apply again', () => {
  expect(findButton('approved')).toBeUndefined()
})
