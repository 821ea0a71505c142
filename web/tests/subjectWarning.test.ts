import { afterEach, expect, test, vi } from 'vitest'
import { callAs } from '../src/api/call'
import Convene from '../src/desk/decisions/assembly/Convene.vue'
import NewMatter from '../src/desk/decisions/start/NewMatter.vue'
import NewVote from '../src/desk/decisions/vote/NewVote.vue'
import { enter, typeInto, within } from './controls'
import { openAs } from './pages'
import { refusal } from './server'
import { waitFor } from './waiting'

afterEach(() => vi.dynamicImportSettled())

const matter = { title: '库房给谁用', text: '', subject: 'other', places: [] }
const answers = {
  '/representatives': refusal(404, 'not_found'),
  '/topics/subjects': { items: [{ code: 'other', name_zh: '其他公共事务' }] },
  '/topics/subjects/search': { items: [{ code: 'public_space', name_zh: '公共空间的使用', hearing: true }] },
}
const WARNING = '可能属于“公共空间的使用”，这类事项须先听证'

test.each([Convene, NewVote])('a form warns of a hearing before notice is given', async form => {
  const { says, bodies } = openAs('committee', form, { matter }, answers)
  await says(WARNING)
  expect(bodies()).toEqual([{ text: matter.title, subject: 'other' }])
})

test('the first form does not rule out a hearing that the words suggest', async () => {
  const { page, says } = openAs('committee', NewMatter, {}, answers)
  await says('其他公共事务')
  await typeInto(page.querySelector('input')!, matter.title)
  await enter(page.querySelector('select')!, 'other')
  await says(WARNING)
  expect(page.textContent).not.toContain('不需要举行听证会')
})

test('an election or a recall has one procedure, so the first form does not ask for one', async () => {
  const { page, says } = openAs('committee', NewMatter, {}, answers)
  await says('怎样议')
  await enter(page.querySelector('select')!, 'election')
  await vi.waitFor(() => expect(page.textContent).not.toContain('怎样议'))
})

test('the details of a matter follow its question into the form of each procedure', async () => {
  callAs('somebody without a draft')
  const known = { '/topics/subjects': answers['/topics/subjects'], '/representatives': { members: [] } }
  const { page, says } = openAs('committee', NewMatter, {}, known)
  const holds = (label: string, text: string) =>
    waitFor(async () => expect((await within(page).field(label)).value).toBe(text))
  await says('其他公共事务')
  await within(page).fill('要议什么事', '是否修订公约')
  await within(page).fill('具体情况', '已经用了十年。')
  await within(page).press('投票表决')
  await within(page).fill('属于哪一类', 'other')
  await within(page).submit()
  await holds('选票上的问题', '是否修订公约')
  await holds('情况说明', '已经用了十年。')
  await within(page).press('返回修改')
  await within(page).press('居民会议或代表会议')
  await within(page).submit()
  await holds('第1项议程', '是否修订公约\n已经用了十年。')
})
