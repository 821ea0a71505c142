/** Starting a recall, and confirming the end of a post. */
import { expect, test } from 'vitest'
import RecallForm from '../src/desk/decisions/recall/RecallForm.vue'
import Recalls from '../src/desk/elections/Recalls.vue'
import PostEnding from '../src/elections/office/PostEnding.vue'
import { enter } from './controls'
import { openAs } from './pages'
import { waitUntil } from './waiting'

const matter = { title: '罢免', text: '长期不到岗。', subject: 'election', places: [] }
const posts = [
  { person_id: 'p1', name: '周晓峰', post: 'director', is_serving: true },
  { person_id: 'p2', name: '李红梅', post: 'member', is_serving: false },
]

test('article 20: a recall offers the members in office, and takes the form of their election', async () => {
  const { page, says, bodies } = openAs(
    'committee',
    RecallForm,
    { matter },
    {
      '/committee-terms': { items: [{ election_id: 'e', community: 'c02', is_by_election: false, posts }] },
      '/elections/e': {
        rounds: [
          { vote_id: 'void', state: 'voided' },
          { vote_id: 'v', state: 'certified' },
        ],
      },
      '/votes/v': { roll_kind: 'representatives' },
    },
  )
  const select = await waitUntil(() => page.querySelector('select'))
  expect([...select.options].map(each => each.value)).toEqual(['', 'p1'])
  await enter(select, 'p1')
  await says('罢免也由居民代表投票')
  const demand = page.querySelector<HTMLInputElement>('[type=checkbox]')!
  demand.checked = true
  demand.dispatchEvent(new Event('change'))
  await says('已核对书面联名')
  page.querySelector('form')!.dispatchEvent(new Event('submit'))
  expect(await waitUntil(() => bodies()[0])).toMatchObject({
    subject: 'recall',
    recalls: 'p1',
    roll_kind: 'representatives',
  })
})

test('where no term is on record, a recall names the member and who elected them', async () => {
  const { fill, tick, press, sent } = openAs('committee', RecallForm, { matter: { ...matter, title: '罢免一名委员' } })
  await fill('要求罢免的成员', 'other')
  await fill('姓名', '钱大年')
  await tick('每户代表')
  await tick('已核对书面联名')
  await press('发起罢免并公布名册')
  expect(await sent('/votes')).toMatchObject({ title: '罢免居民委员会成员钱大年', roll_kind: 'households' })
})

test('the district starts a recall in the community that it names', async () => {
  const { fill, tick, press, sent } = openAs('dispatcher', Recalls, { community: 'c07' })
  await fill('要求罢免的成员', 'other')
  await fill('姓名', '钱大年')
  await fill('罢免理由', '长期不到岗。')
  await tick('已核对书面联名')
  await press('发起罢免并公布名册')
  expect(await sent('/votes')).toMatchObject({ subject: 'recall', place: 'c07' })
})

test('a second person confirms the end of a post', async () => {
  const ending = { reason: '本人辞职', due_on: '2026-03-09', may_confirm: true, may_reject: false }
  const { page, tick, press, posts } = openAs('resident', PostEnding, { electionId: 'e', personId: 'p', ending })
  await tick('属实，职务立即终止')
  expect(page.textContent).not.toContain('撤销这项登记')
  await press('提交核对结果')
  await posts(['/elections/e/term/posts/p/end/decision', { confirmed: true }])
})
