import { expect, test } from 'vitest'
import { nextTick } from 'vue'
import Ballot from '../src/phone/decide/Ballot.vue'
import { mount } from './pages'

test.each([
  [1, [false, false, true]],
  [2, [false, true, true]],
])('a ballot for %i seats shows what is chosen', async (seats, shown) => {
  const page = document.body.appendChild(document.createElement('div'))
  const vote = { seats, options: ['yes', 'no', 'abstain'], candidates: [] }
  mount(page, Ballot, { vote, entitlement: {} })
  const inputs = [...page.querySelectorAll('input')]
  for (const index of [0, 1, 0, 2]) {
    inputs[index]!.click()
    await nextTick()
  }
  expect(inputs.map(each => each.checked)).toEqual(shown)
  page.remove()
})
