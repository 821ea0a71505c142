import { expect, onTestFinished, test, vi } from 'vitest'
import { h, provide, ref } from 'vue'
import { callAs } from '../src/api/call'
import CallToAsk from '../src/case/centre/CallToAsk.vue'
import Facts from '../src/case/Facts.vue'
import CallReporter from '../src/case/handling/CallReporter.vue'
import NoteForm from '../src/case/NoteForm.vue'
import OutcomeAnswer from '../src/case/outcome/OutcomeAnswer.vue'
import SharedResult from '../src/case/outcome/SharedResult.vue'
import PlanNotice from '../src/case/plan/PlanNotice.vue'
import Seal from '../src/case/Seal.vue'
import AssignmentAndNotes from '../src/case/steering/AssignmentAndNotes.vue'
import ProgressForm from '../src/case/steering/ProgressForm.vue'
import SupervisorActions from '../src/case/steering/SupervisorActions.vue'
import Confidentiality from '../src/case/steps/Confidentiality.vue'
import ReporterForm from '../src/case/steps/ReporterForm.vue'
import QuestionCard from '../src/desk/calls/QuestionCard.vue'
import { entries, openOutbox } from '../src/outbox/outbox'
import { ASKED_AT } from '../src/outbox/unseen'
import ActionForm from '../src/steps/ActionForm.vue'
import ReplyList from '../src/steps/ReplyList.vue'
import type { Entry } from '../src/storage/store'
import { chooseFiles, pressKeys } from './controls'
import { openAs } from './pages'
import { AT, caseView, orderView, steps } from './panes'
import { waitFor } from './waiting'

const CONTACT = { name: '王女士', phone: '13900000001' }
const parts = [{ department: 'COM', state: 'open' }]

test('a note hands a case over to a colleague, with a ready-made text', async () => {
  const answers = {
    '/cases/c/colleagues': { items: [{ account_id: 'zhou', name: '周志强', roles: ['dispatcher'] }] },
    '/replies': { items: [{ reply_id: 'r', text: '请下午联系。' }] },
  }
  const { page, fill, press, says, posts } = openAs('clerk', NoteForm, { caseId: 'c' }, answers)
  await fill('新备注', '上午不在家。')
  await press('常用语')
  await press('请下午联系。')
  page.querySelector<HTMLElement>('#to')!.click()
  await says('周志强')
  page.querySelector<HTMLElement>('[role=option]')!.click()
  await press('交接')
  await posts(['/cases/c/notes', { text: '上午不在家。\n请下午联系。', to: 'zhou' }])
})

test.each([
  ['clerk', false],
  ['operator', true],
])('a text that a %s keeps is for the whole district: %s', async (role, shared) => {
  const { press, posts } = openAs(role, ReplyList, { text: '已电话联系。' })
  await press('存为常用语')
  await posts(['/replies', { text: '已电话联系。', shared }])
})

test('a reporter objects with the words that she has added', async () => {
  const lines = [
    { step: 'work_order.completed', state: 'answered', at: AT, quotes: [] },
    { step: 'add_text', state: 'answered', at: AT, quotes: [{ text: '修的是旁边那盏灯' }] },
  ]
  const view = caseView({ actions: steps('record_satisfied', 'record_dissatisfied') })
  const { page, tick, press } = openAs('resident', ReporterForm, { case: view, lines })
  await tick('没有解决')
  await press('修的是旁边那盏灯')
  expect(page.querySelector('textarea')!.value).toContain('修的是旁边那盏灯')
})

test.each([
  ['5ec938bc20b5f951de4099e8cf128d0c8477258ff27c2d665589fe550238554e', 'right'],
  ['0'.repeat(64), 'fault'],
])('the seal %s is computed again, and found %s', async (seal, verdict) => {
  const sealed = { case_id: 'c', commitments: ['ab'], number: '1', sealed_at: AT, seal }
  const { page } = openAs('clerk', Seal, { caseId: 'c' }, { '/cases/c/seal': sealed })
  await waitFor(() => expect(page.querySelector('[role=status]')?.className).toBe(verdict))
})

test('a reporter makes her report confidential later', async () => {
  vi.stubGlobal('confirm', () => true)
  const { press, posts } = openAs('resident', Confidentiality, {
    case: caseView({ actions: steps('mark_confidential') }),
  })
  callAs('her')
  await openOutbox('her')
  await press('设为保密')
  await posts(['/cases/c/confidentiality', {}])
})

test('the dispatcher writes the result that the reporters of merged cases read', async () => {
  const { fill, press, posts } = openAs('dispatcher', SharedResult, { caseId: 'c', text: '' })
  await fill('写给其他上报人的结果', '线路已更换。')
  await press('保存')
  await posts(['/cases/c/shared-result', { text: '线路已更换。' }])
})

test('the reporter of a merged case reads its result, and says that hers is not fixed', async () => {
  const outcome = { result: '线路已更换。', finished_at: AT, until: AT, actions: ['fixed', 'not_fixed'] }
  const props = { caseId: 'c', outcome, isOwn: true, hasCaller: false }
  const { page, says, tick, fill, posts } = openAs('resident', OutcomeAnswer, props)
  await says('线路已更换。')
  await tick('没有解决')
  await fill('现在是什么情况', '还是不亮')
  page.querySelector('form')!.requestSubmit()
  await posts(['/cases/c/outcome', { fixed: false, channel: 'app', reason: '还是不亮' }])
})

test.each([
  [
    '/cases/c/question/contact',
    CallToAsk,
    { view: caseView({ channel: 'hotline', actions: steps('answer_question') }) },
  ],
  ['/department/orders/o/contact', CallReporter, { order: orderView({ parts, community: 'c02' }) }],
  ['/questions/q/contact', QuestionCard, { question: { question_id: 'q', at: AT, withdrawn_at: AT } }],
  [
    '/cases/c/outcome/contact',
    OutcomeAnswer,
    { caseId: 'c', hasCaller: true, outcome: { finished_at: AT, until: AT, actions: ['call'] } },
  ],
])('the number of %s is fetched only on request, and can be dialled', async (path, component, props) => {
  const role = component === CallReporter ? 'clerk' : 'hotline'
  const { page, button, press, posted, says } = openAs(role, component, props, { [path]: CONTACT })
  await button('电话')
  expect(posted()).toEqual([])
  await press('电话')
  await says(CONTACT.name)
  expect(page.querySelector(`a[href="tel:${CONTACT.phone}"]`)).not.toBeNull()
})

test('an answer that is marked as wrong offers to ring back', async () => {
  vi.stubGlobal('confirm', () => true)
  const { press, says, posts } = openAs('hotline', QuestionCard, { question: { question_id: 'q', at: AT } })
  await press('标为有误')
  await posts(['/questions/q/withdrawal', {}])
  await says('回电更正')
})

test('an order is urged with one key, and supervised until a day', async () => {
  const props = {
    view: caseView({ state: 'in_progress', actions: steps('urge') }),
    order: orderView({ parts: [{ department: 'CGJ', state: 'open' }] }),
    names: { department: () => '城管局' },
  }
  const answers = { '/duty-phones': { phones: { CGJ: '0353-2296000' } } }
  const { says, press, fill, posts } = openAs('dispatcher', SupervisorActions, props, answers)
  await says('0353-2296000')
  pressKeys('u')
  await press('督办')
  await fill('督办要求', '请排查整条管线')
  await fill('批示领导', '王区长')
  await fill('督办期限', '2099-01-01')
  await press('列入督办')
  await posts(
    ['/cases/c/urging', {}],
    ['/orders/o/supervision', { text: '请排查整条管线', instructed_by: '王区长', due_on: '2099-01-01' }],
  )
})

test('a department answers an urging', async () => {
  const { fill, press, posts } = openAs('department', ProgressForm, { caseId: 'c', orderId: 'o' })
  await fill('进展和预计完成时间', '今晚修好')
  await press('反馈进展')
  await posts(['/department/orders/o/progress', { text: '今晚修好' }])
})

test('a department gives an order to a colleague, with a note', async () => {
  const answers = { '/department/colleagues': { items: [{ account_id: 'liu', name: '刘桂兰' }] } }
  const { fill, press, says, posts } = openAs('clerk', AssignmentAndNotes, { order: orderView({ parts }) }, answers)
  await fill('指派给', 'liu')
  await says('指派已保存')
  await fill('单位内部备注', '阀门井在东门')
  await press('添加备注')
  await posts(
    ['/department/orders/o/assignment', { assignee: 'liu' }],
    ['/department/orders/o/notes', { text: '阀门井在东门' }],
  )
})

test('an officer reads how many days can be asked for', async () => {
  const view = orderView({ actions: [{ step: 'ask_extension', needs: [], most_days: 3, working_days: true }] })
  await openAs('department', ActionForm, { view, step: 'ask_extension' }).says('最多3个工作日。')
})

test('a suspension is asked for as a plan', async () => {
  const lead = openAs('department', ActionForm, { view: orderView(), step: 'ask_suspension' })
  await lead.fill('复查日期', '2099-03-01')
  for (const choice of ['季节', '是']) await lead.tick(choice)
  await lead.press('申请挂起')
  await lead.posts(['/department/orders/o/suspension', { review_on: '2099-03-01', planned: true }])
})

test('a plan is granted with a reason for the resident', async () => {
  const centre = openAs('dispatcher', ActionForm, { view: orderView(), step: 'grant_suspension' })
  await centre.fill('复查日期', '2099-03-01')
  await centre.fill('列入计划的理由', '冻土期不能开挖。')
  await centre.press('准予挂起')
  await centre.posts(['/orders/o/suspension/grant', { public_reason: '冻土期不能开挖。' }])
})

test('the resident reads the day and the reason of a plan', () => {
  const orders = [orderView({ review_on: '2099-03-01', plan: { until: '2099-03-01', text: '冻土期不能开挖。' } })]
  expect(openAs('resident', PlanNotice, { orders }).page.textContent).toMatch(/已列入计划.*3月1日.*冻土期不能开挖/)
})

test('a step’s form takes the focus, and a document as evidence', async () => {
  const answers = { '/media': { media_id: 'm' } }
  const { page, says, press, posts } = openAs(
    'dispatcher',
    ActionForm,
    { view: caseView(), step: 'add_evidence' },
    answers,
  )
  const field = page.querySelector<HTMLInputElement>('[type=file]')!
  expect(document.activeElement).toBe(field)
  await chooseFiles(field, new File(['%PDF-1.4'], 'a.pdf', { type: 'application/pdf' }))
  await says('PDF ·')
  await press('补充佐证')
  await posts(['/media', expect.anything()], ['/cases/c/evidence', { evidence: ['m'] }])
})

test.each([
  [{ address: '' }, '没有具体地址'],
  [{ address: null, withheld_parts: { place: 'dispatcher' } }, '具体地址不向您显示'],
])('a case with %o tells its department %s', (changes, sentence) => {
  const view = caseView(changes)
  const { page } = openAs('department', Facts, { view, subject: view, names: { place: () => '' }, isWorkOpen: true })
  expect(page.textContent).toContain(sentence)
})

test('a rating that has arrived is not asked for again until the case has been read anew', async () => {
  const arrivedAt = Date.now()
  const askedAt = ref(arrivedAt - 1)
  const view = caseView({ actions: steps('record_satisfied', 'record_dissatisfied') })
  entries.value = [{ kind: 'satisfied', caseId: view.case_id, state: 'arrived', arrivedAt } as Entry]
  onTestFinished(() => void (entries.value = []))
  const { page, says } = openAs('resident', {
    setup() {
      provide(ASKED_AT, askedAt)
      return () => h(ReporterForm as object, { case: view, lines: [] })
    },
  })
  expect(page.textContent).not.toContain('没有解决')
  askedAt.value = arrivedAt
  await says('没有解决')
})
