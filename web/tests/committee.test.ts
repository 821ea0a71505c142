import { afterEach, expect, test, vi } from 'vitest'
import type { SetupContext } from 'vue'
import hearingView from '../../tests/support/answers/governance.hearing_view.json'
import voteView from '../../tests/support/answers/governance.vote_view.json'
import { refreshAll } from '../src/api/query'
import Decisions from '../src/desk/decisions/Decisions.vue'
import Hearing from '../src/desk/decisions/Hearing.vue'
import Vote from '../src/desk/decisions/Vote.vue'
import NewVote from '../src/desk/decisions/vote/NewVote.vue'
import { openAs } from './pages'
import { waitFor, waitUntil } from './waiting'

vi.mock('../src/desk/Frame.vue', () => ({ default: (_: object, { slots }: SetupContext) => slots.default!() }))
afterEach(() => vi.dynamicImportSettled())

const showVote = (changes: object, actions: object[] = []) =>
  openAs(
    'committee',
    Vote,
    { voteId: 'v' },
    { '/votes/v': { ...voteView, ...changes }, '/votes/v/actions': { actions } },
  )

test.each([
  ['question', false, {}, '可以重新组织表决'],
  ['question', true, {}, '不予实施'],
  ['recall', true, {}, '继续任职'],
  ['election', false, {}, '须重新选举，日期'],
  ['election', true, { run_off: { seats: 2 } }, '空缺的2个名额'],
])('a failed %s says what follows (quorum %s)', async (subject, valid, more, said) => {
  await showVote({ subject, outcome: { valid, passed: false, inequalities: [] }, ...more }).says(said)
})

test('a draft whose subject is in doubt has to name it before anything else', async () => {
  const draft = { state: 'draft', outcome: null, totals: null, repeats: null, doubted_subjects: ['public_space'] }
  const { page, says } = showVote({ ...draft, topic_subject: null }, [{ step: 'bind_rule' }, { step: 'edit' }])
  await says('此事项可能涉及')
  expect(page.querySelector('.next h3')!.textContent).toBe('修改草案')
})

test('a roll is made again for the day of its election once an objection to it is upheld', async () => {
  const roll = { ...voteView.roll, as_of: '2037-02-03' }
  const vote = { ...voteView, subject: 'election', state: 'roll_published', outcome: null, totals: null, roll }
  const actions = [{ step: 'freeze_roll', lacks: [{ code: 'objection_upheld' }] }, { step: 'request_roll' }]
  const answers = { '/votes/v': vote, '/votes/v/actions': { actions, next: 'freeze_roll' }, '/votes/v/roll': {} }
  const { says, press, posts } = openAs('committee', Vote, { voteId: 'v' }, answers)
  await says('打开居民档案')
  await press('编制名册')
  await posts(['/votes/v/roll', { as_of: '2037-02-03' }])
})

test('a correction stays open while the page refreshes', async () => {
  const vote = { ...voteView, state: 'noticed', outcome: null, totals: null }
  const answers = { '/votes/n': vote, '/votes/n/actions': { actions: [{ step: 'correct_notice' }] } }
  const { page, says, press } = openAs('committee', Vote, { voteId: 'n' }, answers)
  await press('更正公告')
  const field = await waitUntil(() => page.querySelector('[type=datetime-local]'))
  vote.title = '改过的标题'
  refreshAll()
  await says(vote.title)
  expect(page.contains(field)).toBe(true)
})

test('the turnout that a lift needs is shown in its form and during the vote', async () => {
  const valid_if = ['area', 'heads'].map(of => ({ left: [3, `P_${of}`], op: '>=', right: [2, `T_${of}`] }))
  const passes_if = [{ left: [4, 'Y_heads'], op: '>=', right: [3, 'P_heads'] }]
  const rule = { code: 'CN-OWNERS.major', notice_days: 15, valid_if, passes_if }
  const said =
    '参加投票的面积须达到三分之二，人数须达到三分之二（至少8人），结果才有效。 同意的须达到参加投票人数的四分之三'
  const answers = {
    '/topics/subjects': { items: [{ code: 'rebuilding', of_owners: true, major: true }] },
    '/decision-rules': { items: [{ rule }] },
    '/rolls/preview?places=c02': { owners: 12 },
  }
  await openAs('committee', NewVote, { matter: { title: '电梯', subject: 'rebuilding', places: [] } }, answers).says(
    said,
  )
  const roll = { ...voteView.roll, count: 12 }
  await showVote({ state: 'open', outcome: null, roll_kind: 'owners', roll, rule_data: rule }).says(said)
})

test.each([
  ['revoke_mandate', false],
  ['object', false],
  ['correct_notice', true],
])('other steps are offered only if one has a button there (%s)', async (step, isOffered) => {
  const { page, says } = showVote({ state: 'open', outcome: null }, [{ step }])
  await says('正在投票')
  expect(page.textContent!.includes('其他操作')).toBe(isOffered)
})

function showHearing(state: string, action: { step: string; lacks?: object[] }, adopted: boolean | null) {
  const assembly = { kind: 'assembly', about: 'a', title: '代表会议', cancelled: false, adopted }
  const led_to = state === 'follow_up' ? 'to_assembly' : null
  const answers = {
    '/hearings/h': { ...hearingView, topic_id: 't', report: '多数赞成。', state, led_to },
    '/hearings/h/actions': { state, steps: [], next: action.step, actions: [action, { step: 'to_assembly' }] },
    '/assemblies/a': { agenda: [] },
    '/hearings/h/steps': { state: 'to_assembly' },
    '/topics/t/course': { proceedings: [assembly], work: [] },
  }
  return openAs('committee', Hearing, { hearingId: 'h' }, answers)
}

test.each([
  ['report_published', { step: 'dispatch' }],
  ['follow_up', { step: 'archive', lacks: [{ code: 'work_not_done' }] }],
])('a hearing waits for its assembly (%s)', async (state, action) => {
  await showHearing(state, action, null).says('等待议决结果')
})

test('a hearing with more people than seats draws lots by the public number', async () => {
  const { fill, press, posts } = showHearing('registration', { step: 'lock_seats' }, null)
  await fill('公布的号码', '03 08 17 21 25 32 + 05')
  await press('确定代表')
  await posts(['/hearings/h/seats', { public_value: '03 08 17 21 25 32 + 05' }])
})

test('a hearing whose assembly has decided goes on to its follow-up', async () => {
  const { page, says, bodies } = showHearing('report_published', { step: 'dispatch' }, true)
  await says('“代表会议”已作出决定')
  page.querySelector<HTMLElement>('.next button')!.click()
  await waitFor(() => expect(bodies()).toMatchObject([{ step: 'to_assembly' }, { step: 'begin_follow_up' }]))
})

test.each([
  ['published', '期满后确认结果'],
  ['open', '目前没有要办的事'],
])('the desk opens on what needs doing, not on a form (a vote is %s)', async (state, text) => {
  const lists = ['hearings', 'topics/raised', 'assemblies', 'consultations', 'small-hearings']
  const answers = {
    ...Object.fromEntries(lists.map(list => [`/${list}?community=c02&limit=20`, { items: [] }])),
    '/hearings/drafts?limit=20': { items: [] },
    '/votes?community=c02&limit=20': { items: [{ ...voteView, state }] },
  }
  const { page, says } = openAs('committee', Decisions, {}, answers)
  await says(text)
  expect(page.querySelector('form')).toBeNull()
})
