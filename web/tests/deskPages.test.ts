import { expect, test, vi } from 'vitest'
import supervisions from '../../tests/support/answers/dispatch.centre_supervisions.json'
import order from '../../tests/support/answers/dispatch.order_view.json'
import hearingActions from '../../tests/support/answers/governance.hearing_actions.json'
import hearing from '../../tests/support/answers/governance.hearing_view.json'
import caseView from '../../tests/support/answers/intake.case_view.json'
import dangers from '../../tests/support/answers/intake.open_dangers.json'
import { refreshAll } from '../src/api/query'
import * as workbook from '../src/desk/workbook'
import { navigate } from '../src/router/router'
import { field, fill, find, openApp, press, says, textsOf } from './app'
import { pressKeys } from './controls'
import { offline, refusal, type Answers } from './server'
import { todo } from './todos'
import { waitFor, waitUntil } from './waiting'

const AT = '2026-03-05T09:00:00Z'
const CASE = `/cases/${caseView.case_id}`
const NO_TODOS = { items: [], counts: [], missing: [], next_cursor: null, names: {} }
const NONE = { items: [] }
const GAS = dangers.items[0]!
const LIFT = { ...GAS, case_id: 'lift', text: '有人困在电梯里' }

const openDesk = (address: string, role: string, answers: Answers = {}) =>
  openApp(address, role, Object.assign(answers, { '/desks/todos': NO_TODOS, ...answers }), { isWide: true })
const offering = (step: string, state: string) => ({ ...caseView, state, actions: [{ step, needs: [] }] })

async function download(button: string): Promise<Blob> {
  const saving = vi.spyOn(URL, 'createObjectURL').mockClear().mockReturnValue('#')
  vi.spyOn(HTMLAnchorElement.prototype, 'click').mockReturnValue()
  await press(button)
  return (await waitUntil(() => saving.mock.lastCall))[0] as Blob
}

test('a dispatcher learns that automatic dispatch has stopped, switches it on, and corrects by one key', async () => {
  const reach = [{ precision_percent: 97, share: 0.25 }]
  const setting = { enabled: false, precision_percent: 97, fell_back: true, learned_cases: 3000, needed_cases: 200 }
  const dispatched = { case_id: caseView.case_id, excerpt: '路灯不亮', at: AT, lead: 'CGJ', misdirected: true }
  const app = await openDesk('/desk', 'dispatcher', {
    '/automatic-dispatch': { ...setting, reach, changes: [] },
    '/automatic-dispatch/cases': { items: [dispatched] },
    [CASE]: offering('correct_category', 'classified'),
  })
  await press('查看并处理', 'a')
  await says('最多约25%')
  await says('退回或改派1件')
  await fill('准确率要求', '99')
  await says('达不到这个准确率')
  await press('开启')
  expect(await app.sent('/automatic-dispatch')).toEqual({ enabled: true, precision_percent: 99 })
  await pressKeys('j')
  await find('button', '更正类别或部门')
  await pressKeys('c')
  expect((await field('原因')).value).toBe('自动派单有误，现予以更正。')
})

test.each([
  ['in_progress', '收回重派', 1],
  ['answered', '不再改派', 0],
])('a correction offers another department only until the answer: %s', async (state, hint, fields) => {
  await openDesk(CASE, 'dispatcher', { [CASE]: offering('correct_category', state) })
  await press('更正类别')
  await find('form', hint)
  expect(textsOf('[data-field=lead]')).toHaveLength(fields)
})

test('a phone shows a waiting danger, and one tap does not dismiss it', async () => {
  const app = await openApp('/', 'dispatcher', {
    '/desks/dangers': dangers,
    [CASE]: { ...offering('add_text', 'reported'), danger: true },
  })
  await find('a', '1件生命危险待确认')
  navigate(CASE)
  await press('不是危险')
  await says('确定不是危险吗')
  expect(app.posted()).toEqual([])
  await press('是，排除这一件')
  await app.sent('/danger/dismissal')
})

test('a dismissal on a phone is asked about, and its undoing outlasts a lost network', async () => {
  const answers: Answers = { '/desks/dangers': { items: [LIFT] }, '/cases/lift/danger/confirmation': offline }
  await openApp('/desk#triage', 'dispatcher', answers)
  await press('不是危险')
  await press('是，排除这一件')
  await press('按错了，改为确认危险')
  await find('.dangers [role=alert]')
  answers['/cases/lift/danger/confirmation'] = {}
  await press('按错了，改为确认危险')
  await says('已确认危险')
})

test('a dispatcher answers the next danger first, and a double tap does not answer the other', async () => {
  const answers = { '/desks/dangers': { items: [GAS, LIFT] }, '/cases/lift/danger/confirmation': {} }
  const app = await openApp('/desk#triage', 'dispatcher', answers)
  await press('先看下一件')
  await find('[data-danger]', LIFT.text)
  const button = await find('[data-danger] .main:not([disabled])')
  const isDisabledAtOnce = new Promise(resolve =>
    new MutationObserver(() => resolve(button.disabled)).observe(button.closest('[data-danger]')!, {
      attributeFilter: ['data-danger'],
    }),
  )
  button.click()
  await app.sent('/cases/lift/danger/confirmation')
  expect(await isDisabledAtOnce).toBe(true)
  await find('[data-danger] button', '查看上报人电话')
})

test('dangers that were answered together keep the names of their places', async () => {
  const open = { items: [GAS, LIFT], names: { [GAS.grid]: { zh: '河边网格' } } }
  const answers = { '/desks/dangers': open, [`${CASE}/danger/dismissal`]: {}, '/cases/lift/danger/dismissal': {} }
  await openDesk('/desk#triage', 'dispatcher', answers)
  await press('一并答复同类的2件')
  await find('dialog [type=checkbox]')
  for (const box of document.querySelectorAll<HTMLInputElement>('dialog [type=checkbox]')) if (!box.checked) box.click()
  await press('不是危险 · 2')
  await waitFor(() => expect(textsOf('dialog li').join()).toMatch(/改为确认危险.*改为确认危险/s))
  Object.assign(open, { items: [{ ...GAS, case_id: 'fire', text: '着火了' }], names: {} })
  refreshAll()
  await says('着火了')
  expect(textsOf('dialog li').filter(row => row.includes('河边网格'))).toHaveLength(2)
})

test('the sidebar and the list count the same reports, and a search needs two characters', async () => {
  const report = { ...caseView, excerpt: '路灯不亮', suggestions: [{ category: '0101', share: 0.9 }] }
  await openDesk('/desk#triage', 'dispatcher', {
    '/desks/todos': { ...NO_TODOS, counts: [{ kind: 'triage', waiting: 130, late: 0 }] },
    '/desks/triage': {
      items: Array.from({ length: 100 }, (_, n) => ({ ...report, case_id: `${n}` })),
      next_cursor: 'more',
    },
    '/desks/triage/search': NONE,
  })
  await find('[aria-pressed=true]', '130')
  await find('.report-pane')
  await waitUntil(() => !document.querySelector('kbd.off'))
  await pressKeys('1')
  await find('[aria-pressed=true]', '129')
  await find('nav a', '待办129')
  await fill('main [type=search]', '水')
  await says('至少两个字')
  await fill('main [type=search]', '喷水')
  await says('筛选出0件')
  expect(document.body.textContent).not.toContain('至少两个字')
})

test('a warning stands out among the messages', async () => {
  const items = [
    { message_id: '1', template: 'case.to_classify', text_zh: '请分类。', danger: false, at: AT, read: true },
    { message_id: '2', template: 'case.danger', text_zh: '请立即查看。', danger: true, at: AT, read: true },
  ]
  await openApp('/messages', 'dispatcher', { '/messages': { items, unread: 0 } })
  expect((await find('li', '请立即查看。')).textContent).toContain('危险警报')
  expect((await find('li', '请分类。')).textContent).not.toContain('危险警报')
})

test('a related case is marked, and is selected only by its own box', async () => {
  const row = { state: 'reported', step: 1, grid: 'g', reported_at: AT }
  const items = [
    { ...row, case_id: '1', number: '1', excerpt: '门口乱停车', matches: ['乱停车'] },
    { ...row, case_id: '2', number: '2', excerpt: '<b>有车违停', matches: ['违停'], related: true },
  ]
  const table = { items, total: 1, open: 1, late: 0, related: 1 }
  const app = await openDesk('/desk/cases#q=乱停车', 'dispatcher', { '/cases/table': table })
  expect(await app.sent('/cases/table')).toMatchObject({ related: true })
  await waitFor(() => expect(textsOf('tbody a')).toEqual(['门口乱停车', '相关<b>有车违停']))
  await press('', 'thead [type=checkbox]')
  expect(textsOf('tr.selected mark')).toEqual(['乱停车'])
  await press('', 'tbody tr:not(.selected) [type=checkbox]')
  expect(textsOf('tr.selected mark')).toEqual(['乱停车', '违停'])
})

test('the table is filtered by a whole group from the tree of categories', async () => {
  const category = (code: string, parent: string | null, name: string) => ({ code, parent, name_zh: name })
  const leaves = Array.from({ length: 400 }, (_, n) => ({ ...category(`${n}`, 'G', `事项${n}`), department: 'CGJ' }))
  const items = [category('A', null, '城市管理'), category('G', 'A', '照明'), ...leaves]
  await openDesk('/desk/cases', 'dispatcher', { '/reference/categories': { items } })
  await press('', '#filter-category')
  for (const option of ['城市管理', '照明']) await press(option, '[role=option]')
  await press('整个分类', '[role=option]:nth-child(n+4)')
  await waitFor(() => expect(location.hash).toContain('category=G'))
  expect((await find('#filter-category')).value).toBe('照明')
})

test('the next call cannot be typed into a form that is being sent', async () => {
  let answer: (response: Response) => void
  const held = new Promise<Response>(resolve => (answer = resolve))
  await openDesk('/desk/window', 'hotline', { '/people/callers': async () => (await held).clone() })
  await fill('对方的电话', '13912345678')
  await fill('反映什么问题', '路灯不亮')
  await press('登记并上报')
  const text = await field('反映什么问题')
  await waitFor(() => expect(text.readOnly).toBe(true))
  answer!(refusal(404, 'not_found'))
  await waitFor(() => expect(text.readOnly).toBe(false))
})

test.each([
  [false, '等待议决结果'],
  [true, '交办'],
])('a hearing proposes no work while an assembly has its topic (cancelled: %s)', async (cancelled, step) => {
  const heard = { state: 'report_published' }
  const actions = [{ step: 'dispatch' }, { step: 'to_assembly' }]
  const assembly = { kind: 'assembly', about: 'a', title: '代表会议', cancelled, adopted: null }
  await openDesk(`/desk/decisions#hearing-${hearing.hearing_id}`, 'committee', {
    [`/hearings/${hearing.hearing_id}`]: { ...hearing, ...heard, report: '多数赞成。' },
    [`/hearings/${hearing.hearing_id}/actions`]: { ...hearingActions, ...heard, next: 'dispatch', actions },
    [`/topics/${hearing.topic_id}/course`]: { proceedings: [assembly], work: [] },
  })
  await says('代表会议')
  await waitFor(() => expect(textsOf('[aria-label=下一步] :is(h2, h3)')).toEqual([step]))
})

const SUPERVISED = {
  '/orders': NONE,
  '/centre-supervisions': supervisions,
  [CASE]: { ...caseView, state: 'reported', lead: null, actions: [] },
  [`${CASE}/supervision`]: supervisions,
}

test('a leader finds a supervised case without an order, and changes the instruction', async () => {
  const app = await openDesk('/desk/supervision', 'inspector', SUPERVISED)
  await press('待中心派遣')
  await press('修改督办要求')
  await fill('督办期限', '2099-01-05')
  await press('保存')
  expect(await app.sent('/supervision')).toEqual({ text: '今天派遣。', instructed_by: '', due_on: '2099-01-05' })
})

test('a dispatcher answers a supervision among the to-dos', async () => {
  const items = [todo(caseView.case_id, 'supervision', { case_id: caseView.case_id })]
  const app = await openDesk('/desk', 'dispatcher', { ...SUPERVISED, '/desks/todos': { ...NO_TODOS, items } })
  await says('今天派遣')
  await fill('进展和预计完成时间', '正在核实')
  await press('反馈进展')
  expect(await app.sent('/supervision/progress')).toEqual({ text: '正在核实' })
})

test('the page and the dossier say who supervised and why there is no address; notes are left out', async () => {
  // A new document of happy-dom has no doctype.
  vi.spyOn(XMLSerializer.prototype, 'serializeToString').mockReturnValue('')
  const supervision = supervisions.items[0]!
  const instruction = { ...supervision.entries[0], name: '王芳' }
  const entries = [instruction, { ...instruction, role: 'dispatcher', name: '赵强', text: '正在核实', due_on: null }]
  await openDesk(CASE, 'inspector', {
    ...Object.fromEntries(['orders', 'evidence', 'actors', 'deadlines'].map(part => [`${CASE}/${part}`, NONE])),
    [CASE]: { ...caseView, address: null, seal: null },
    [`${CASE}/supervision`]: { items: [{ ...supervision, entries }] },
    [`${CASE}/timeline`]: { entries: [] },
    [`${CASE}/notes`]: { items: [{ note_id: 'n', at: AT, by_name: '王芳', text: '已与局长通话' }] },
    '/district': { code: '' },
  })
  const told = ['督查员 王芳', '今天派遣', '区指导中心 赵强', '正在核实']
  for (const each of [...told, '仅经办人员可见']) await says(each)
  const dossier = await (await download('下载案卷')).text()
  for (const each of [...told, '详细地址没有列入', '不含这一部分']) expect(dossier).toContain(each)
  expect(dossier).not.toContain('已与局长通话')
  ;(await field('含内部备注')).click()
  expect(await (await download('下载案卷')).text()).toContain('已与局长通话')
})

test('the supervised cases are exported with their instructions, but without confidential words', async () => {
  const added = vi.spyOn(workbook, 'exportTable')
  const supervised = { ...order, case_id: 'secret', supervision: { text: '=今天办结', due_on: '2099-01-05' } }
  await openDesk('/desk/supervision', 'inspector', {
    ...SUPERVISED,
    '/orders': { items: [supervised], next_cursor: null },
    '/cases/table/rows': { items: [{ case_id: 'secret', text: '房东是熟人', confidential: true }] },
  })
  await download('导出 Excel')
  const cells = JSON.stringify(added.mock.calls)
  expect(cells).toMatch(/今天派遣。.*（保密件，内容不导出）.*"=今天办结".*2099-01-05/)
  expect(cells).not.toContain('房东')
})
