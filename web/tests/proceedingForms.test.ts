import { expect, test, vi } from 'vitest'
import { h, type SetupContext } from 'vue'
import { callAs } from '../src/api/call'
import ApplicationSheet from '../src/case/application/Sheet.vue'
import StepForm from '../src/case/application/StepForm.vue'
import OutcomeSheet from '../src/case/mediation/OutcomeSheet.vue'
import ReferralForm from '../src/case/mediation/ReferralForm.vue'
import PetitionPanel from '../src/case/petition/Panel.vue'
import PetitionSheets from '../src/case/petition/Sheets.vue'
import ConclusionForm from '../src/case/proceedings/ConclusionForm.vue'
import ServiceForm from '../src/desk/catalogue/ServiceForm.vue'
import { departments } from '../src/district/names'
import { openOutbox } from '../src/outbox/outbox'
import NewDispute from '../src/phone/mediation/NewDispute.vue'
import { typeInto, within } from './controls'
import { openAs } from './pages'
import { caseView, orderView, steps } from './panes'
import { waitFor, waitUntil } from './waiting'

vi.mock('../src/phone/Frame.vue', () => ({
  default: (_: object, { slots }: SetupContext) => h('div', slots.default!()),
}))

const POST = '分管城建的副区长'
const petition = (facts: object, ...allowed: string[]) => ({
  view: { case_id: 'c', findings: ['upheld'], proceeding: { petition: facts }, actions: steps(...allowed) },
  caseView: caseView({ state: 'in_progress' }),
})
const application = { item: { name: '高龄津贴', papers: ['身份证'] }, taken_on: '2026-03-02' }

/** Print a sheet, and return its text. */
async function print({ press }: ReturnType<typeof openAs>, title: string) {
  window.print = () => {}
  await press(title)
  return (await within(document.body).find('.print-out')).textContent
}

test.each([
  ['accept_petition', '受理', '包案领导的职务', '受理并告知信访人', 'acceptance', 'leader_post'],
  ['name_petition_leader', '登记包案领导', '包案领导的职务', '保存', 'leader', 'leader_post'],
  ['request_petition_review', '请求复查', '对答复有什么意见', '提交请求', 'review', 'text'],
])('%s sends what is typed', async (step, opens, label, submits, path, field) => {
  const { press, fill, posts } = openAs('dispatcher', PetitionPanel, petition({}, step))
  await press(opens)
  await fill(label, POST)
  await press(submits)
  await posts([`/cases/c/petition/${path}`, { [field]: POST }])
})

test('a petition is linked to a dispute, and to no other kind of case', async () => {
  const items = [
    { case_id: 'lamp', number: '1', excerpt: '补偿款路灯' },
    { case_id: 'quarrel', number: '2', excerpt: '补偿面积有争议', traits: { procedure: 'dispute' } },
  ]
  const panel = openAs('dispatcher', PetitionPanel, petition({}, 'link_petition'), { '/cases/table': { items } })
  await panel.press('登记由哪件纠纷而来')
  const search = await waitUntil(() => panel.page.querySelector<HTMLInputElement>('[type=search]'))
  await typeInto(search, '补偿')
  await panel.tick('补偿面积有争议')
  expect(panel.page.textContent).not.toContain('路灯')
  await panel.press('保存')
  await waitFor(() => expect(panel.posted().pop()).toEqual(['/cases/c/petition/origin', { origin_case_id: 'quarrel' }]))
})

test.each([
  ['受理告知书', POST],
  ['延期办理告知书', '须调取测绘档案'],
])('the petitioner’s %s says “%s”', async (title, words) => {
  const dates = { accepted_on: '2026-03-03', extended_on: '2026-04-01', extended_days: 20, answer_by: '2026-05-22' }
  const history = [{ step: 'ask_extension', detail: { text: '须调取测绘档案' } }]
  const props = { ...petition({ ...dates, leader_post: POST }), isAnswered: false }
  const sheets = openAs('department', PetitionSheets, props, { '/cases/c/orders': { items: [{ history }] } })
  expect(await print(sheets, title)).toContain(words)
})

test('a quarrel that is settled at the door goes through the outbox with its parties and terms', async () => {
  const { page, fill, tick, press, posts } = openAs(
    'grid_worker',
    NewDispute,
    {},
    { '/round/people': { households: {} } },
  )
  callAs('worker')
  await openOutbox('worker')
  await fill('为什么事起纠纷', '两家为晾衣绳争吵')
  for (const box of page.querySelectorAll<HTMLElement>('.stack [type=checkbox]')) box.click()
  await fill('甲方', '张三')
  await fill('乙方', '李四')
  for (const choice of ['没有', '已当场调解好']) await tick(choice)
  await fill('协议内容', '各用一半')
  await press('保存')
  await posts(['/disputes', { text: expect.stringMatching(/晾衣绳.*张三.*李四/s), terms: '各用一半' }])
})

test('a dispute is referred to the justice bureau', async () => {
  departments.value = [{ code: 'SFJ', name_zh: '司法局' }] as typeof departments.value
  const { fill, press, posts } = openAs('clerk', ReferralForm, { order: orderView() })
  await fill('转请原因', '两家积怨已久')
  await press('提交转请')
  await posts(['/department/orders/o/return', { suggested: 'SFJ', text: '两家积怨已久' }])
})

test('parties who do not agree are told their options', async () => {
  const conclusion = { finding: 'not_agreed', department: 'COM', on: '2026-03-09' }
  const props = {
    view: { proceeding: {} },
    caseView: caseView(),
    persons: {},
    mediatorName: '',
    conclusion,
    text: '',
    facts: '',
  }
  expect(await print(openAs('committee', OutcomeSheet, props), '终止调解告知书')).toContain('12348')
})

test.each(['双方因漏水发生争议', ''])('an agreement has the mediator’s facts “%s”, never the report', async facts => {
  const conclusion = { finding: 'agreed_in_writing', department: 'COM', on: '2026-03-09' }
  const dispute = caseView({ text: '他天天打牌，打12070007103找我' })
  const props = { view: { proceeding: {} }, caseView: dispute, persons: {}, mediatorName: '', conclusion, facts }
  const paper = await print(openAs('committee', OutcomeSheet, { ...props, text: '重做防水' }), '人民调解协议书')
  expect(paper).toMatch(new RegExp(`争议事项${facts}经调解.*重做防水`))
  expect(paper).not.toMatch(/打牌|12070007103/)
})

test('a written agreement needs the facts, and its form says that every party reads them', async () => {
  const view = { case_id: 'c', findings: ['agreed_in_writing'], proceeding: { mediation: { consents: [{}, {}] } } }
  const { fill, tick, press, says, posts } = openAs('committee', ConclusionForm, { view, part: 'mediation' })
  await says('谁能看到：当事各方')
  await tick('达成书面协议')
  await fill('协议内容', '重做防水')
  await press('提交结论')
  await says('请填写')
  await fill('纠纷主要事实', '漏水')
  await press('提交结论')
  await posts(['/cases/c/conclusion', { facts: '漏水', text: '重做防水' }])
})

test.each([
  ['ask', '还需要哪些材料', '告知申请人', '/cases/c/department-question', 'question'],
  ['void', '作废原因', '作废证明', '/applications/c/voiding', 'reason'],
])('the step %s of an application sends what is typed', async (step, label, submits, path, field) => {
  const { fill, press, posts } = openAs('clerk', StepForm, { caseId: 'c', application, step })
  await fill(label, '户口簿本人页')
  await press(submits)
  await posts([path, { [field]: '户口簿本人页' }])
})

test('the window prints what the bureau has asked for', async () => {
  const asked = caseView({ state: 'in_progress', question: '户口簿本人页', community: 'c02' })
  const props = { view: { case_id: 'c', proceeding: {} }, caseView: asked, application }
  const sheets = openAs('clerk', ApplicationSheet, props, { '/offices/c02': { centre: {} } })
  expect(await print(sheets, '补充材料通知')).toContain('户口簿本人页')
})

test('the district words a certificate', async () => {
  const item = { code: 'r', name: '居住证明', eligibility: '居民', papers: [], category: '0801', department: 'COM' }
  const { fill, press, posts } = openAs('operator', ServiceForm, { item, categoryCodes: [] })
  await fill('证明正文', '经入户核实。')
  await press('保存')
  await posts(['/catalogue', { code: 'r', certificate_text: '经入户核实。' }])
})
