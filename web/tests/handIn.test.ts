import { expect, test, vi } from 'vitest'
import HandIn from '../src/desk/decisions/papers/HandIn.vue'
import { typeInto } from './controls'
import { openAs } from './pages'
import { fakeServer, json } from './server'

vi.mock('../src/decisions/roll/rollSearch', () => ({
  searchRoll: async (_: object, name: string) => ({ items: [{ id: 'e', name, electors: '王某' }], hasMore: false }),
}))

test.each(['', '1-1-102'])('a registered envelope leaves only what was typed meanwhile: "%s"', async typed => {
  const { page, says } = openAs('committee', HandIn, { vote: { vote_id: 'v' } })
  let answer: (response: Response) => void
  const response = new Promise<Response>(resolve => (answer = resolve))
  fakeServer(() => response)
  const field = page.querySelector<HTMLInputElement>('input[type=search]')!
  await typeInto(field, '1-1-101')
  page.querySelector('form')!.dispatchEvent(new Event('submit'))
  await says('王某')
  page.querySelector<HTMLButtonElement>('li button')!.click()
  if (typed) await typeInto(field, typed)
  answer!(json({}))
  await says('已登记：1-1-101 王某')
  expect(field.value).toBe(typed)
})
