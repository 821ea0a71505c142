import { expect, test } from 'vitest'
import Steps from '../src/desk/cockpit/Steps.vue'
import { mount } from './pages'

test('no number of the cockpit is named like the count of the triage tab', () => {
  const steps = [1, 2].map(step => ({ step, cases: 3, late: 0, today: 0, reached: 9 }))
  const page = document.createElement('div')
  mount(page, Steps, { steps })
  expect([...page.querySelectorAll('h2')].map(each => each.textContent)).toEqual(['待分类、待补充', '待签收'])
})
