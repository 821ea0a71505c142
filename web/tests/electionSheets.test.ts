/** What an election's page and its printed sheets tell each reader. */
import { afterEach, expect, test, vi } from 'vitest'
import type { Component } from 'vue'
import electionDesk from '../../tests/support/answers/governance.election_desk.json'
import voteView from '../../tests/support/answers/governance.vote_view.json'
import ResultReport from '../src/decisions/boxes/prints/ResultReport.vue'
import SigningList from '../src/decisions/boxes/prints/SigningList.vue'
import NoticeForm from '../src/decisions/notice/NoticeForm.vue'
import Objections from '../src/decisions/objections/Objections.vue'
import RollPrint from '../src/decisions/roll/RollPrint.vue'
import Checklist from '../src/elections/checklist/Checklist.vue'
import Election from '../src/elections/Election.vue'
import Mandates from '../src/elections/mandates/Mandates.vue'
import HandoverList from '../src/elections/office/HandoverList.vue'
import NoticePrint from '../src/elections/round/NoticePrint.vue'
import RoundDetails from '../src/elections/round/RoundDetails.vue'
import { account } from '../src/session/session'
import { within } from './controls'
import { openAs } from './pages'
import { waitUntil } from './waiting'

afterEach(() => vi.dynamicImportSettled())

const noticed = {
  ...voteView,
  ...{ vote_id: 'v', election_id: 'e', community: 'c02', subject: 'election', state: 'noticed', objections: [] },
  ...{ totals: null, outcome: null, published_at: null, options: ['c01'] },
  candidates: [{ code: 'c01', name: '赵文斌', post: 'member' }],
  opens_at: '2037-01-31T08:00:00+08:00',
  online_until: '2037-01-31T20:00:00+08:00',
  min_online_ballots: 10,
  polls_open_at: '2037-02-03T08:00:00+08:00',
  closes_at: '2037-02-03T17:00:00+08:00',
}
const published = {
  ...noticed,
  ...{ state: 'published', published_at: voteView.published_at, totals: voteView.totals, outcome: voteView.outcome },
  elected: { valid: true, elected: ['c01'], tied: [], candidates: { c01: 9 } },
}
const NOTHING = { items: [] }
const DEADLINE = '2037年1月31日 08:00（网上投票开始）'

/** Press a component's print button, and return the text that is on paper. */
async function print(component: Component, props: Record<string, unknown>, label: string, answers = {}) {
  window.print = () => {}
  const { page } = openAs('committee', component, props, { '/places': NOTHING, '/categories': NOTHING, ...answers })
  ;(await within(page).button(label)).click()
  return (await waitUntil(() => document.querySelector('.print-out'))).textContent
}

const printNotice = (changes: object) =>
  print(NoticePrint, { round: { vote: { ...noticed, ...changes }, boxes: [] } }, '打印公告')

/** Show an election's page to its chair. */
function showElection(name: string, changes: object, ...votes: object[]) {
  const rounds = votes.map((vote, index) => ({ ...noticed, ...vote, vote_id: `${name}${index}` }))
  const answers = rounds.flatMap(vote => [
    [`/votes/${vote.vote_id}`, vote],
    [`/votes/${vote.vote_id}/boxes`, NOTHING],
    [`/votes/${vote.vote_id}/boxes/desk`, NOTHING],
    [`/votes/${vote.vote_id}/actions`, { actions: [] }],
  ])
  const desk = { ...electionDesk, warnings: [], next_round: null, rounds, ...changes }
  return openAs(
    'committee',
    Election,
    { electionId: name },
    { [`/elections/${name}/desk`]: desk, ...Object.fromEntries(answers) },
  )
}

test('the handover list is printed with the entries in force, its due day and lines to sign', async () => {
  const note = (received: boolean, note: string) => ({ at: noticed.closes_at, by: '刘晓明', received, note })
  const items = [
    { subject: 'seal', received: true, notes: [note(false, '还没找到'), note(true, '公章一枚')] },
    { subject: 'assets', received: false, notes: [] },
  ]
  const props = { electionId: 'e', community: 'c02', handover: { due_on: '2037-03-02', items }, refresh: vi.fn() }
  const paper = await print(HandoverList, props, '打印移交清单')
  expect(paper).toMatch(/2037年3月2日.*印章已接收公章一枚.*刘晓明.*资产未接收.*移交人.*接收人.*监交人/s)
  expect(paper).not.toContain('还没找到')
})

test('the notice says that proxies close when voting by phone begins, and what becomes of few online ballots', async () => {
  const paper = await printNotice({})
  expect(paper).toContain(DEADLINE)
  expect(paper).toContain('网上选票不足10张的')
  expect(paper).not.toContain('上一轮')
})

test('the notice of a run-off on paper gives its own deadline, and says that earlier proxies have lapsed', async () => {
  const paper = await printNotice({ run_off_of: 'first', online_until: null, opens_at: noticed.polls_open_at })
  expect(paper).toContain('2037年2月3日 08:00（投票开始）')
  expect(paper).toContain('上一轮的委托不再有效')
})

test('the notice to representatives offers no proxy and no household vote', async () => {
  expect(await printNotice({ roll_kind: 'representatives' })).not.toMatch(/委托须|每户一票/)
})

test('the mandate form gives the deadline', async () => {
  expect(await print(Mandates, { vote: noticed }, '打印委托书')).toContain(DEADLINE)
})

test.each([
  [{}, `委托须在${DEADLINE}前登记`],
  [{ state: 'open' }, `委托登记已于${DEADLINE}截止`],
  [{ state: 'open', destroyed_ballots: 3 }, '可在2037年2月3日 08:00（现场投票开始）前登记委托'],
  [{ state: 'open', destroyed_ballots: 3 }, '凭书面委托书登记'],
  [{ state: 'roll_frozen', opens_at: null, online_until: null }, '以网上投票开始的时间为准'],
])('in %o the panel of proxies says “%s”', async (changes, text) => {
  await openAs('committee', Mandates, { vote: { ...noticed, ...changes } }).says(text)
})

test('whoever allows voting by phone is told that proxies close with its start', async () => {
  await openAs('committee', NoticeForm, { vote: noticed }).says('委托登记随即截止')
})

test('whoever begins a run-off is told that proxies do not carry over', async () => {
  await showElection('tied', { next_round: 'run_off' }, published).says('上一轮的委托不再有效')
})

test.each([
  ['the new director', ['committee']],
  ['the chair of the election committee', ['resident']],
])('after the winners take office, %s prints the report and meets no refusal', async (_, roles) => {
  const election = { ...electionDesk, community: 'c02', stage: 'in_office', presides: false }
  const round = { vote: { ...published, state: 'certified' }, boxes: [], workflow: null }
  const { page } = openAs('committee', RoundDetails, { election, round, step: undefined })
  account.value = { ...account.value!, roles } as typeof account.value
  await within(page).button('打印结果报告单')
  expect(page.textContent).not.toContain('Title of')
})

test.each([
  ['published', '确认第一轮的结果'],
  ['certified', '确认另行选举的结果'],
])('with the first round %s, the next step is “%s”', async (state, heading) => {
  await showElection(state, {}, { ...published, state }, { ...published, subject: 'run_off' }).says(heading)
})

const firstRound = { ...published, title: '第一轮', followed_by: 'next' }
const RUN_OFF = { vote_id: 'next', title: '第二轮', run_off_of: 'v', followed_by: null }
const NO_BOXES = { items: [], subtotals: [], recounts: [] }
const printReport = (vote: object, runOff: object) =>
  print(ResultReport, { vote }, '打印结果报告单', {
    ...{ '/votes/v': firstRound, '/votes/v/bundle/notice': { digest: 'abc' }, '/votes/v/boxes': NO_BOXES },
    ...{ '/votes/next': runOff, '/votes/next/bundle/notice': { digest: 'def' }, '/votes/next/boxes': NO_BOXES },
    '/elections/e': {
      winners: [
        { post: 'director', name: '周晓峰' },
        { post: 'member', name: '赵文斌' },
      ],
      vacated: [{ post: 'deputy', name: '钱大年', cause: 'died' }],
    },
  })

test.each([firstRound, { ...published, ...RUN_OFF }])('both rounds print as one report from $title', async vote => {
  expect(await printReport(vote, { ...published, ...RUN_OFF })).toMatch(
    /第一轮.*第二轮.*各轮合计当选：主任 周晓峰、委员 赵文斌.*abc.*def/s,
  )
})

test('the report of both rounds names a winner who takes no office, with the cause', async () => {
  expect(await printReport(firstRound, { ...published, ...RUN_OFF })).toMatch(/副主任 钱大年 · .*去世/)
})

test('the report of a round says that its run-off is under way', async () => {
  expect(await printReport(firstRound, { ...noticed, ...RUN_OFF })).toContain('本轮未定的名额正在另行选举')
})

test.each([
  ['adults', false, [38, 18], [17]],
  ['households', false, ['各户代表的名单', 17, 38, '因犯罪受过刑事处罚'], ['新一届居民代表']],
  ['representatives', true, ['新一届居民代表名单', 17, 18], [38]],
])('articles 17, 18 and 38: the checklist for an election by %s', async (form, is_by_election, has, lacks) => {
  const paper = await print(
    Checklist,
    { election: { ...electionDesk, is_by_election, winners: [] }, form },
    '打印核对清单',
  )
  const words = (each: string | number) => (typeof each === 'number' ? `第${each}条` : each)
  for (const each of has) expect(paper).toContain(words(each))
  for (const each of lacks) expect(paper).not.toContain(words(each))
})

test('the district is told that the election committee sees only its answer to an objection', async () => {
  const objections = [{ objection_id: 'o', about: 'result', raised_at: noticed.closes_at }]
  const { page, says } = openAs('committee', Objections, {
    vote: { ...published, objections },
    workflow: { actions: [{ step: 'answer_objection' }] },
  })
  account.value = { ...account.value!, roles: ['dispatcher'] }
  ;(await within(page).button('答复异议')).click()
  await says('请写明重新清点哪个票箱')
})

test.each([
  ['named', { state: 'roll_frozen' }, '增加妇女候选人'],
  ['announced', noticed, '另选妇女'],
  ['counted', published, '不影响确认结果'],
])('the warning that no woman is among those %s says what can still be done', async (name, vote, advice) => {
  await showElection(name, { warnings: ['no_woman'] }, vote).says(advice)
})

test('whoever nominates is reminded that the committee needs a woman', async () => {
  await showElection('nominating', {}, { state: 'roll_frozen', candidates: [] }).says('请提名妇女候选人')
})

test.each([
  ['notice', () => printNotice({})],
  [
    'roll',
    () => print(RollPrint, { vote: noticed }, '打印名册', { [`/rolls/${noticed.roll.roll_id}/names`]: NOTHING }),
  ],
  [
    'signing list',
    () => print(SigningList, { vote: noticed, box: {} }, '打印签到名册', { '/votes/v/boxes/signing-list': NOTHING }),
  ],
])('the %s of an election by households says that each has one vote', async (_, printSheet) => {
  expect(await printSheet()).toContain('每户一票')
})
