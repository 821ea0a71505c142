import { afterEach, expect, test, vi } from 'vitest'
import Convene from '../src/desk/decisions/assembly/Convene.vue'
import NewMatter from '../src/desk/decisions/start/NewMatter.vue'
import NewVote from '../src/desk/decisions/vote/NewVote.vue'
import { show } from './committeeDesk'

afterEach(() => vi.dynamicImportSettled())

const matter = { title: '库房给谁用', text: '', subject: 'other', places: [] }
const answers = {
  '/topics/subjects': { items: [{ code: 'other', name_zh: '其他公共事务' }] },
  '/topics/subjects/search': { items: [{ code: 'public_space', name_zh: '公共空间的使用', hearing: true }] },
}
const WARNING = '可能属于“公共空间的使用”，这类事项须先听证'

test.each([Convene, NewVote])('a form warns of a hearing before notice is given', async form => {
  const { says, sent } = show(form, { matter }, answers)
  await says(WARNING)
  expect(sent()).toEqual([{ text: matter.title, subject: 'other' }])
})

test('the first form does not rule out a hearing that the words suggest', async () => {
  const { page, says } = show(NewMatter, {}, answers)
  await says('其他公共事务')
  Object.assign(page.querySelector('input')!, { value: matter.title }).dispatchEvent(new Event('input'))
  Object.assign(page.querySelector('select')!, { value: 'other' }).dispatchEvent(new Event('change'))
  await says(WARNING)
  expect(page.textContent).not.toContain('不需要举行听证会')
})

test('an election or a recall has one procedure, so the first form does not ask for one', async () => {
  const { page, says } = show(NewMatter, {}, answers)
  await says('怎样议')
  Object.assign(page.querySelector('select')!, { value: 'election' }).dispatchEvent(new Event('change'))
  await vi.waitFor(() => expect(page.textContent).not.toContain('怎样议'))
})
