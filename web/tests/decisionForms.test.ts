/** What the forms of small matters, elections and a committee's term send, and what they refuse. */
import { afterEach, describe, expect, onTestFinished, test, vi } from 'vitest'
import electionDesk from '../../tests/support/answers/governance.election_desk.json'
import voteView from '../../tests/support/answers/governance.vote_view.json'
import type { VoteView } from '../src/api/types'
import BoxesPanel from '../src/decisions/boxes/BoxesPanel.vue'
import BoxPlan from '../src/decisions/boxes/plan/BoxPlan.vue'
import AnswerForm from '../src/decisions/courtyard/AnswerForm.vue'
import DoorAnswers from '../src/decisions/courtyard/DoorAnswers.vue'
import NoticeForm from '../src/decisions/notice/NoticeForm.vue'
import ObjectionForm from '../src/decisions/objections/ObjectionForm.vue'
import OwnObjectionForm from '../src/decisions/objections/OwnObjectionForm.vue'
import AppraisalForm from '../src/desk/decisions/appraisal/AppraisalForm.vue'
import AddElected from '../src/desk/decisions/assembly/AddElected.vue'
import CorrectionForm from '../src/desk/decisions/consultation/CorrectionForm.vue'
import NewSmallMatter from '../src/desk/decisions/consultation/NewSmallMatter.vue'
import RecordForm from '../src/desk/decisions/consultation/RecordForm.vue'
import SmallMatter from '../src/desk/decisions/consultation/SmallMatter.vue'
import { correctElection } from '../src/desk/decisions/election/commands'
import NextRoundForm from '../src/desk/decisions/election/NextRoundForm.vue'
import Nomination from '../src/desk/decisions/election/Nomination.vue'
import RepresentativesForm from '../src/desk/decisions/election/RepresentativesForm.vue'
import NewVote from '../src/desk/decisions/vote/NewVote.vue'
import { loadOverseenElections } from '../src/desk/elections/waiting'
import SupervisorsForm from '../src/desk/organisation/SupervisorsForm.vue'
import CallOffForm from '../src/elections/CallOffForm.vue'
import Committee from '../src/elections/committee/Committee.vue'
import CommitteeForm from '../src/elections/committee/CommitteeForm.vue'
import HandoverForm from '../src/elections/office/HandoverForm.vue'
import PostRow from '../src/elections/office/PostRow.vue'
import PostsForm from '../src/elections/round/PostsForm.vue'
import RoundStepForm from '../src/elections/round/RoundStepForm.vue'
import { places } from '../src/session/session'
import { openAs } from './pages'
import { fakeServer, json } from './server'
import { waitFor, waitUntil } from './waiting'

afterEach(() => vi.dynamicImportSettled())

const NAMES = ['王芳', '李强', '赵敏']
const ELECTORS = { items: NAMES.map(name => ({ name, person_id: name, entitlement_id: name, born_in: 1960 })) }
const ASSEMBLIES = {
  items: [{ assembly_id: 'a', title: '居民会议', state: 'closed', held_at: '2026-03-02T01:00:00Z' }],
}
const vote = { ...voteView, vote_id: 'v', community: 'c02' }

async function pickElectors({ fill, press }: ReturnType<typeof openAs>, label: string, names = NAMES) {
  for (const name of names) {
    await fill(label, name)
    await press(name)
  }
}

describe('hens in a courtyard', () => {
  const matter = { title: '院里还能养鸡吗', text: '', places: ['c02-g02-s11'] }

  test('are asked about in one form, with at least two options', async () => {
    const { fill, press, says, posts } = openAs('committee', NewSmallMatter, { matter }, { '/consultations': {} })
    await fill('选项', '不再养')
    await press('发布')
    await says('请至少写两个选项')
    await fill('选项', '圈起来养\n\n不再养')
    await press('发布')
    await posts(['/consultations', { ...matter, options: ['圈起来养', '不再养'] }])
  })

  const consultation = {
    ...{ ...matter, consultation_id: 'k', community: 'c02', state: 'open', closes_at: vote.closes_at, at_door: 0 },
    places: [{ code: 'b', name_zh: '11号楼' }],
    options: [
      { text: '圈起来养', households: 0 },
      { text: '不再养', households: 1 },
    ],
  }

  test('get a poster that shows no counts, and says that this is no vote', async () => {
    window.print = () => {}
    const { says, press } = openAs('committee', SmallMatter, { id: 'k', matter: consultation })
    await says('1户，占100%')
    await press('打印海报')
    const poster = (await waitUntil(() => document.querySelector('.print-out'))).textContent
    expect(['不是法定表决', '不再养', '占100%'].map(each => poster.includes(each))).toEqual([true, true, false])
  })

  test('get a resident’s answer', async () => {
    const { tick, press, posts } = openAs('resident', AnswerForm, { consultation })
    await tick('不再养')
    await press('提交')
    await posts(['/consultations/k/answers', { option: 1 }])
  })

  test('are asked about at the door', async () => {
    places.value = [{ code: 'g', tier: 'grid', parent: 'c02' }] as typeof places.value
    onTestFinished(() => void (places.value = []))
    const answers = {
      '/reference/places?tier=building': { items: [{ code: 'b', parent: 'g', name_zh: '11号楼' }] },
      '/reference/places?parent=b': { items: [{ code: 'd' }] },
      '/reference/places?parent=d': { items: [{ code: 'h', name_zh: '1单元101' }] },
    }
    const { page, press, posts } = openAs('committee', DoorAnswers, { consultation }, answers)
    const flat = await waitUntil(() => page.querySelectorAll<HTMLElement>('[role=option]')[1])
    flat.click()
    await press('不再养')
    await posts(['/consultations/k/door-answers', { household: 'h', option: 1 }])
  })

  test('are heard after one more form', async () => {
    const { fill, press, posts } = openAs(
      'committee',
      NewSmallMatter,
      { matter, isHearing: true },
      { '/small-hearings': {} },
    )
    await fill('地点', '1号楼前')
    await press('发布')
    await posts(['/small-hearings', { ...matter, venue: '1号楼前' }])
  })

  test('get a corrected notice, which keeps what was not changed', async () => {
    const hearing = {
      ...matter,
      small_hearing_id: 'h',
      held_at: vote.closes_at,
      venue: '楼前',
      places: [{ code: 'b' }],
    }
    const { fill, press, sent } = openAs('committee', CorrectionForm, { matter: hearing, step: 'correct' })
    await fill('地点', '活动室')
    await fill('原因', '下雨')
    await press('发布')
    const body = await sent('/small-hearings/h/corrections')
    expect(body).toMatchObject({ title: matter.title, venue: '活动室', reason: '下雨', erase_earlier: false })
    expect(body).not.toHaveProperty('places')
  })

  test('get a record whose words outlast a refusal and a reload', async () => {
    const hearing = {
      small_hearing_id: 'h',
      state: 'announced',
      places: [{ grid: 'c02-g02' }],
      heard: '',
      agreement: '',
      attended: null,
    }
    const first = openAs('committee', RecordForm, { hearing })
    await first.fill('到场人数', '14')
    await first.fill('大家的意见', '清晨鸡叫扰民。')
    await first.press('添加一项')
    await first.fill('要办的事', '请拆除鸡窝。')
    await first.press('发布')
    await first.says('第1项交办事项：请选择网格')
    first.unmount()
    const { page } = openAs('committee', RecordForm, { hearing })
    const typed = () => [...page.querySelectorAll('textarea, input')].map(each => (each as HTMLInputElement).value)
    await waitFor(() => expect(typed()).toEqual(expect.arrayContaining(['14', '清晨鸡叫扰民。', '请拆除鸡窝。'])))
  })
})

test('a question with ballot boxes is not counted by itself', async () => {
  const matter = { title: '增设晾衣架', text: '', subject: 'other', places: [] }
  const { tick, press, bodies } = openAs('committee', NewVote, { matter })
  await tick('设票箱，当众计票')
  await press('编制名册，去设置票箱')
  expect(await waitUntil(() => bodies().find(body => 'mode' in (body as object)))).toMatchObject({
    mode: 'secret',
    automatic: false,
  })
})

describe('an election of representatives', () => {
  const election = { ...vote, subject: 'election', office: 'representatives', seats: 4, candidates: [], repeats: null }
  const drafted = { '/votes': { vote_id: 'n', state: 'draft' }, '/votes/n': { vote_id: 'n', state: 'draft' } }

  test('begins as a secret vote of the chosen electors', async () => {
    const { fill, tick, press, bodies } = openAs('committee', RepresentativesForm, {}, drafted)
    await fill('应选人数', '4')
    await tick('每户一票')
    await press('发起选举并公布名册')
    const draft = { subject: 'election', office: 'representatives', seats: 4, roll_kind: 'households', mode: 'secret' }
    expect(await waitUntil(() => bodies()[0])).toMatchObject(draft)
  })

  test('keeps all else when its seats are corrected', async () => {
    const states = ['', 'roll_published', 'draft', 'draft', 'rule_bound', 'roll_published']
    const { received } = fakeServer(({ method }) => {
      if (method === 'GET') states.shift()
      return json({ vote_id: 'v', state: states[0] })
    })
    const { title, text, place, office, roll_kind } = election
    await correctElection(
      { ...election, automatic: true } as unknown as VoteView,
      { title, text, seats: 2 },
      '2037-02-03',
    )
    const draft = received.find(({ path }) => path === '/votes/v/draft')!.body
    expect(draft).toMatchObject({ title, text, place, office, roll_kind, automatic: true, seats: 2 })
    expect(received.find(({ path }) => path === '/votes/v/roll')!.body).toEqual({ as_of: '2037-02-03' })
  })

  test('needs more candidates than seats', async () => {
    const { press, says, bodies } = openAs('committee', Nomination, { vote: election })
    await press('公布候选人')
    await says('请至少提名5人')
    expect(bodies()).toEqual([])
  })

  test('adds its winners to the register', async () => {
    const { press, posts } = openAs('committee', AddElected, { voteId: 'v', isCommittee: false })
    await press('把当选人加入居民代表名册')
    await posts(['/representatives/elected', { vote_id: 'v' }])
  })

  test('has a run-off for the seats that are left', async () => {
    const undecided = { ...election, title: '代表选举', run_off: { seats: 1, rule: 'CN-2026.run_off' } }
    const { press, bodies } = openAs('committee', NextRoundForm, { vote: undecided }, drafted)
    await press('发起另行选举')
    const draft = { subject: 'run_off', run_off_of: 'v', title: '代表选举（另行选举）' }
    expect(await waitUntil(() => bodies()[0])).toMatchObject(draft)
  })
})

describe('an election committee', () => {
  const seats = [{ person_id: 'p', name: '孙伟', relatives: [] }]
  const election = { ...electionDesk, election_id: 'e', community: 'c02', stage: 'preparing', seats, candidates: [] }
  const answers = { '/electors/search': ELECTORS, '/assemblies?community=c02&limit=100': ASSEMBLIES }
  const showToChair = () =>
    openAs('resident', Committee, { election: { ...election, presides: true, is_chair: true } }, answers)

  async function unfold({ page }: ReturnType<typeof openAs>, label: string) {
    const summary = await waitUntil(() =>
      [...page.querySelectorAll('summary')].find(each => each.textContent.includes(label)),
    )
    const details = summary.closest('details')!
    details.open = true
    details.dispatchEvent(new Event('toggle'))
  }

  test('is recorded with the assembly that chose it', async () => {
    const form = openAs('committee', CommitteeForm, { community: 'c02' }, answers)
    await form.fill('推选他们的会议', 'a')
    await pickElectors(form, '添加成员')
    await form.press('登记选举委员会')
    await form.posts(['/elections', { community: 'c02', assembly_id: 'a', members: NAMES }])
  })

  test('is replaced by the district without an assembly', async () => {
    const form = openAs('dispatcher', CommitteeForm, { community: 'c02', election }, answers)
    await pickElectors(form, '添加成员')
    await form.press('改选选举委员会')
    await form.posts(['/elections/e/committee', { assembly_id: null, members: NAMES }])
  })

  test('records a member’s relatives', async () => {
    const page = showToChair()
    await unfold(page, '申报近亲属')
    await pickElectors(page, '添加近亲属', ['李强'])
    await page.press('保存申报')
    await page.posts(['/elections/e/committee/relatives', { person_id: 'p', relatives: ['李强'] }])
  })

  test('records why a member leaves', async () => {
    const page = showToChair()
    await unfold(page, '退出选举委员会')
    await page.fill('退出的原因', '近亲属参选。')
    await page.press('登记孙伟退出')
    await page.posts(['/elections/e/committee/departures', { person_id: 'p', reason: '近亲属参选。' }])
  })

  test('sends a mobile box to the electors whom it names', async () => {
    const items = [{ name: '中心', kind: 'polling_place', places: [], named: [] }]
    const form = openAs('committee', BoxPlan, { vote, desk: { items } }, answers)
    await form.press('添加流动票箱')
    await form.fill('流动票箱名称', '上门票箱')
    await pickElectors(form, '添加需要上门的选民', ['赵敏'])
    await form.press('保存票箱')
    await form.posts(['/votes/v/boxes', { boxes: [...items, { name: '上门票箱', kind: 'mobile', named: ['赵敏'] }] }])
  })

  test('sends the mobile box to an elector whose online ballot was destroyed', async () => {
    vi.stubGlobal('confirm', () => true)
    const destroyed = { ...vote, state: 'open', destroyed_ballots: 3, polls_open_at: '2037-02-03T08:00:00+08:00' }
    const items = [{ number: 1, name: '中心', kind: 'polling_place', places: [], listed: 120, stage: 'sealed' }]
    const boxes = { '/votes/v/boxes/desk': { vote_id: 'v', items, may_print: true }, '/votes/v/boxes/visits': {} }
    const page = openAs('clerk', BoxesPanel, { vote: destroyed }, { ...answers, ...boxes })
    await pickElectors(page, '安排流动票箱：查找网上选票被销毁的人', ['赵敏'])
    await page.posts(['/votes/v/boxes/visits', { entitlement_id: '赵敏' }])
    await page.says('已为赵敏安排流动票箱')
  })

  test('adds voting by phone to its notice, for a reason', async () => {
    const times = { polls_open_at: '2037-02-03T08:00:00+08:00', closes_at: '2037-02-03T17:00:00+08:00' }
    const { tick, fill, press, posts } = openAs('committee', NoticeForm, {
      vote: { ...vote, ...times, state: 'noticed' },
    })
    await tick('此前也可以用手机投票')
    await fill('更正的原因', '增加网上投票。')
    await press('更正公告')
    const online_until = expect.stringContaining('2037-01-31')
    await posts(['/votes/v/notice/corrections', { online_until, reason: '增加网上投票。' }])
  })

  test('corrects the title of its election, and keeps the seats', async () => {
    const called = { ...vote, posts: [{ post: 'member', seats: 2 }] }
    const { fill, press, posts } = openAs('committee', PostsForm, { election, vote: called })
    await fill('选举名称', '第十二届居委会选举')
    await press('保存更正')
    await posts(['/elections/e/posts', { title: '第十二届居委会选举', deputies: 0, members: 2 }])
  })

  test('is complained of to the district, whose list has what waits for its answer', async () => {
    const round = { ...vote, election_id: 'e' }
    const { fill, press, posts } = openAs('resident', OwnObjectionForm, { vote: round, about: 'conduct' })
    await fill('发生了什么', '有人代填选票。')
    await press('提交')
    await posts(['/votes/v/complaints', { text: '有人代填选票。' }])
    const objections = [{ about: 'conduct' }, { about: 'roll' }, { about: 'result', answered_at: vote.closes_at }]
    fakeServer(() => json({ ...round, objections, items: [{ ...election, rounds: [round] }] }))
    expect(await loadOverseenElections()).toMatchObject([{ unanswered: [{ about: 'conduct' }] }])
  })

  test.each([
    ['roll', '/votes/v/objections'],
    ['conduct', '/votes/v/complaints'],
  ])('has what is said of its %s at the window sent to %s', async (to, path) => {
    const { fill, submit, posts } = openAs('clerk', ObjectionForm, { id: 'v', to })
    await fill('哪里不对', '我家不在名册上。')
    await submit()
    await posts([path, { text: '我家不在名册上。' }])
  })

  test('loses a round that the district declares void', async () => {
    const { fill, press, posts } = openAs('dispatcher', RoundStepForm, { round: { vote }, step: 'void' })
    await fill('[data-field=reason] textarea', '有人贿选。')
    await press('宣告无效')
    await posts(['/votes/v/voiding', { reason: '有人贿选。' }])
  })

  test('loses its election when the district calls it off', async () => {
    const { fill, press, posts } = openAs('dispatcher', CallOffForm, { electionId: 'e' })
    await fill('原因', '合并后再选。')
    await press('终止选举')
    await posts(['/elections/e/calling-off', { reason: '合并后再选。' }])
  })
})

describe('a new committee', () => {
  const invitation = {
    link: 'https://qiaotou.example/invitation#code',
    login: 'simahongmei',
    expires_at: vote.closes_at,
  }
  function showPost(invite_by: string | null, role: string) {
    const post = { person_id: 'p', name: '司马红梅', post: 'deputy', is_serving: true, invitations: [], invite_by }
    const props = { electionId: 'e', community: 'c02', post, refresh: async () => {} }
    return openAs(role, PostRow, props, { '/elections/e/term/posts/p/invitations': invitation })
  }

  test('gets letters with each post and login', async () => {
    window.print = () => {}
    await showPost('letter', 'resident').press('打印通知书')
    await waitFor(() => expect(document.querySelector('.print-out')!.textContent).toMatch(/副主任.*simahongmei/s))
  })

  test('collects its accounts on the page of the invitation', async () => {
    await showPost('collected', 'resident').press('领取我的工作账号')
    await waitFor(() => expect(location.pathname + location.hash).toBe('/invitation#code'))
  })

  test('loses a member whose leaving the district records', async () => {
    const { press, fill, page, posts } = showPost(null, 'dispatcher')
    await press('登记离任')
    await fill('原因', '本人辞职')
    page.querySelector('form')!.dispatchEvent(new Event('submit'))
    await posts(['/elections/e/term/posts/p/end', { reason: '本人辞职' }])
  })

  test('has to say what it has not received', async () => {
    const { page, tick, fill, press, posts } = openAs('committee', HandoverForm, { electionId: 'e', subject: 'assets' })
    await tick('已如数接收')
    await press('保存')
    await waitUntil(() => page.querySelector('[role=alert]'))
    await fill('说明', '还缺一台打印机')
    await press('保存')
    await posts(['/elections/e/term/handover', { subject: 'assets', received: false, note: '还缺一台打印机' }])
  })

  test('records the supervisors whom an assembly chose, and keeps them in the form if they are refused', async () => {
    const answers = {
      '/electors/search': ELECTORS,
      '/assemblies?community=c02&limit=20': ASSEMBLIES,
      '/assemblies/a/supervisors': json({ code: 'conflict', title: '', detail: '居委会成员不能担任' }, 409),
    }
    const form = openAs('committee', SupervisorsForm, { community: 'c02' }, answers)
    await pickElectors(form, '添加成员')
    await form.fill('推选他们的会议', 'a')
    await form.press('保存')
    await form.says('居委会成员不能担任')
    await form.posts(['/assemblies/a/supervisors', { members: NAMES }])
    expect(form.page.querySelectorAll('ol li')).toHaveLength(3)
  })

  test('is appraised member by member', async () => {
    const props = { assembly: { assembly_id: 'a', present: 300 }, officers: ['王芳', '李强'], latest: undefined }
    const { fill, press, posts } = openAs('committee', AppraisalForm, props)
    await fill('称职', '271')
    await press('保存')
    const members = [
      { name: '王芳', competent: 271 },
      { name: '李强', competent: 0 },
    ]
    await posts(['/assemblies/a/appraisal', { members }])
  })
})
