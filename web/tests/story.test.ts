import { expect, test } from 'vitest'
import type { CaseView, EvidenceFile, OrderView, TimelineEntry } from '../src/api/types'
import { nextStepMessage } from '../src/case/nextStep'
import { groupFilesByStage } from '../src/case/pictures'
import { withSupervision } from '../src/case/steering/supervision'
import {
  extractAdditions,
  addedSinceResult,
  correctionsOfResult,
  findExplainingEvent,
  redirectNumbers,
  buildTimeline,
  actorName,
  type TimelineLine,
} from '../src/case/timeline'
import { t } from '../src/case/words'
import { additionNotes, reworkNotes } from '../src/desk/orders/slipNotes'

const NAMES = {
  department: (code: string) => ({ CGJ: '城管局', GDS: '供电所' })[code] ?? code,
  place: (code: string) => code,
  category: (code: string) => code,
}
const at = (minute: number): string => `2026-03-02T01:${String(minute).padStart(2, '0')}:00Z`
const entry = (minute: number, step: string, detail: Record<string, string> = {}, late = false): TimelineEntry => ({
  position: minute,
  at: at(minute),
  kind: 'command',
  step,
  state: '',
  cycle: 1,
  role: 'reporter',
  late,
  detail,
})
const order = (fields: Partial<OrderView>) => ({ order_id: 'o1', department: 'CGJ', ...fields }) as OrderView
const OF_ORDER = { order_id: 'o1', department: 'CGJ' }
const told = ({ title, who, facts, quotes }: TimelineLine): string =>
  [title, who, ...facts, ...quotes.map(({ label, text }) => label + text)].filter(Boolean).join('|')

test('every question and answer is told, not only the last', () => {
  const entries = [
    entry(1, 'ask_reporter', { question: '哪栋' }),
    entry(2, 'answer_question', { answer: '七号楼' }),
    entry(3, 'ask_reporter', { question: '哪个单元' }),
    entry(4, 'answer_question', { answer: '三单元' }),
  ]
  expect(buildTimeline(entries, [], NAMES).map(line => line.quotes[0]!.text)).toEqual([
    '哪栋',
    '七号楼',
    '哪个单元',
    '三单元',
  ])
})

test("a department's requests stand between the case's steps, and its result at the completion", () => {
  const history = [
    { at: at(2), step: 'ask_extension', department: 'CGJ', detail: { days: '2', text: '配件未到' } },
    { at: at(3), step: 'excuse_part', department: 'GDS', detail: { text: '已断电' } },
    { at: at(4), step: 'complete', department: 'CGJ', detail: { text: '已换灯泡' } },
  ]
  const entries = [entry(1, 'work_order.signed', OF_ORDER), entry(5, 'work_order.completed', OF_ORDER)]
  expect(buildTimeline(entries, [order({ history })], NAMES).map(told)).toEqual([
    '部门签收|城管局',
    '申请延期|城管局|2天|配件未到',
    '免去协办|区指导中心|承办单位：供电所|已断电',
    '部门处理完毕|城管局|已换灯泡',
  ])
})

test('a call that nobody answered is not told as a contact', () => {
  const factsOf = (contact_channel: string) => {
    const history = [{ at: at(4), step: 'complete', department: 'CGJ', detail: { contact_channel, contact_at: at(3) } }]
    return buildTimeline([entry(5, 'work_order.completed', OF_ORDER)], [order({ history })], NAMES)[0]!.facts.join()
  }
  expect(factsOf('phone')).toMatch(/已联系（电话）$/)
  expect(factsOf('no_answer')).toMatch(/\d 打过电话，无人接听$/)
})

test('a department that has lost the case still reads why its order ended', () => {
  const ending = { at: at(1), text: '不属我局', legal_basis: '第三条', suggested: 'GDS' }
  expect(buildTimeline([], [order({ state: 'returned', ending })], NAMES).map(told)).toEqual([
    '部门退回|城管局|建议由供电所办理|不属我局|职责依据：第三条',
  ])
})

test('a refusal is told in words, with whom to ask instead', () => {
  const [line] = buildTimeline([entry(1, 'refuse', { reason: 'in_court', channel: 'legal_aid' })], [], NAMES)
  expect(told(line!)).toBe('不予受理|上报人|已进入诉讼|可以联系：法律援助。')
})

test.each(['1', '2', '3'])('a score of %s is not called satisfied', score => {
  const [line] = buildTimeline([entry(1, 'record_satisfied', { resolved: 'true', score })], [], NAMES)
  expect(told(line!)).toContain(`${score}分`)
  expect(told(line!).split('不满意').join('')).not.toContain('满意')
})

test('a case that was sent back is explained by the last reason that counted', () => {
  const lines = buildTimeline(
    [
      entry(1, 'fail_check', { reason: '还是不亮' }),
      entry(2, 'record_dissatisfied', { reason: '修错了灯' }),
      entry(3, 'resolution.adopted', {}, true),
    ],
    [],
    NAMES,
  )
  expect(findExplainingEvent(lines, 'in_progress')?.quotes[0]?.text).toBe('修错了灯')
  expect(findExplainingEvent(lines, 'closed')).toBeUndefined()
})

test('photos are labelled in the order of the story, and by cycle after a rework', () => {
  const labels = (...files: [string, number][]) =>
    groupFilesByStage(files.map(([stage, cycle]) => ({ stage, cycle, url: '/file' }) as EvidenceFile)).map(
      ({ label }) => label,
    )
  expect(labels(['result', 1], ['report', 1], ['check', 1])).toEqual(['上报时', '处置后', '核查时'])
  expect(labels(['result', 2], ['check', 1], ['report', 2], ['result', 1])).toEqual([
    '上报时',
    '处置后 · 第1轮',
    '核查时 · 第1轮',
    '处置后 · 第2轮',
  ])
})

test('what was said after the report is gathered, each answer with its question', () => {
  const entries = [
    entry(1, 'ask_reporter', { question: '哪栋' }),
    entry(2, 'answer_question', { answer: '七号楼' }),
    entry(3, 'fail_check', { reason: '灯还不亮' }),
    entry(4, 'add_text', { text: '修错了' }),
    entry(5, 'ask_by_department', { question: '哪一层' }),
  ]
  const added = extractAdditions(buildTimeline(entries, [], NAMES))
  expect(added.map(({ question, text }) => [question, text])).toEqual([
    ['哪栋', '七号楼'],
    ['', '修错了'],
  ])
})

test('a call that the hotline took names the hotline once', () => {
  const [line] = buildTimeline([{ ...entry(1, 'report', { channel: 'hotline' }), role: 'hotline' }], [], NAMES)
  expect(told(line!)).toBe('上报|热线')
})

test("a recall is the dispatcher's step, and the system's reason for it is told in one language", async () => {
  const recalled = entry(1, 'work_order.recalled', OF_ORDER)
  expect(actorName(recalled, NAMES)).toBe(t.roles.dispatcher)
  const quoted = (text: string) =>
    buildTimeline([recalled], [order({ state: 'recalled', ending: { at: at(1), text } })], NAMES)[0]!.quotes[0]!.text
  await expect.poll(() => quoted('上报人已撤回。 The reporter has withdrawn the report.')).toBe('上报人已撤回。')
  expect(quoted('上报人已撤回。 She rang us.')).toBe('上报人已撤回。 She rang us.')
})

test('a slip shows an answer with its question, of which a long one is cut', () => {
  const onSlip = (question: string) =>
    additionNotes(
      buildTimeline([entry(1, 'ask_reporter', { question }), entry(2, 'answer_question', { answer: '是' })], [], NAMES),
    )
  expect(onSlip('是东门吗？')).toEqual([{ text: '问：是东门吗？ 答：是' }])
  expect(onSlip('门'.repeat(200))).toEqual([{ text: `问：${'门'.repeat(50)}… 答：是` }])
})

test('a reporter is offered what was added since the last result, and nothing older', () => {
  const entries = [
    entry(1, 'add_text', { text: '在东门' }),
    entry(2, 'work_order.completed', OF_ORDER),
    entry(3, 'add_text', { text: '修错了灯' }),
    entry(4, 'work_order.completed', OF_ORDER),
  ]
  const offered = (count: number) =>
    addedSinceResult(buildTimeline(entries.slice(0, count), [], NAMES)).map(each => each.text)
  expect([1, 3, 4].map(offered)).toEqual([[], ['修错了灯'], []])
})

test('a rework that is shown with the photo of the first result says so', () => {
  const photo = (cycle: number, sha256: string) =>
    ({ stage: 'result', kind: 'photo', url: '/', cycle, sha256 }) as EvidenceFile
  const groups = groupFilesByStage([photo(1, 'a'), photo(2, 'a'), photo(3, 'b')])
  expect(groups.map(({ label }) => label.includes(t.sameAsBefore))).toEqual([false, true, false])
})

test('redirects are told as the guidance centre’s and counted by cycle; an offer after a rework or a restoration is none', () => {
  const offer = (minute: number, id: string) => entry(minute, 'work_order.offered', { order_id: id, department: 'GDS' })
  const entries = [
    offer(1, 'a'),
    entry(2, 'work_order.returned'),
    offer(3, 'b'),
    entry(4, 'work_order.recalled'),
    offer(5, 'c'),
    ...[
      offer(6, 'd'),
      entry(7, 'work_order.returned'),
      offer(8, 'e'),
      entry(9, 'work_order.recalled'),
      entry(10, 'unmerge'),
      offer(11, 'f'),
    ].map(each => ({ ...each, cycle: 2 })),
  ]
  expect(Object.fromEntries(redirectNumbers(entries))).toEqual({ b: 1, c: 2, e: 1 })
  const [first, , second] = buildTimeline(entries, [], NAMES).map(told)
  expect([first, second]).toEqual(['派给部门|承办单位：供电所', '改派|区指导中心|承办单位：供电所'])
})

test('a slip says whose words sent the work back', () => {
  const onSlip = (step: string, detail: Record<string, string>) =>
    reworkNotes(buildTimeline([entry(1, step, detail)], [], NAMES)).map(({ text }) => text)
  expect(onSlip('fail_check', { reason: '还不亮', afar_reason: '在对面看的' })).toEqual([
    '核查意见：还不亮',
    '核查地点的说明：在对面看的',
  ])
  expect(onSlip('reopen', { reason: '又坏了' })).toEqual(['上报人意见：又坏了'])
  expect(onSlip('resolution.adopted', { text: '整体更换' })).toEqual(['联席会议决议：整体更换'])
})

test('a department is told that its result has arrived until the case is closed or sent back', () => {
  const next = (state: string, cycle: number, fields: Partial<OrderView>) =>
    nextStepMessage({ state, cycle } as CaseView, order({ cycle: 1, ...fields }), [])
  const completed = { state: 'completed' }
  expect(['in_progress', 'answered', 'checked', 'closed'].map(state => next(state, 1, completed))).toEqual([
    t.next.check,
    t.next.check,
    t.next.visit,
    '',
  ])
  expect(next('classified', 2, completed)).toBe('')
  const part = (state: string) => ({ state: 'signed', parts: [{ part: 'co_handler', state }] }) as Partial<OrderView>
  expect(['open', 'done'].map(state => next('in_progress', 1, part(state)))).toEqual(['', t.next.lead])
})

test('a reporter is told that her complaint has arrived until there is a new result', () => {
  const next = (state: string, step = 'record_dissatisfied', mine = true) =>
    nextStepMessage({ state, mine } as CaseView, undefined, buildTimeline([entry(1, step)], [], NAMES))
  expect(['classified', 'awaiting_conference', 'answered'].map(state => next(state))).toEqual([
    t.next.rework,
    t.next.conference,
    '',
  ])
  expect([next('classified', 'fail_check'), next('classified', 'reopen', false)]).toEqual(['', ''])
})

test.each([
  [{}, '督查员'],
  [{ name: '王敏' }, '督查员 王敏'],
  [{ name: '督查员' }, '督查员'],
])('a supervision names who gave it, and says no role twice', (named, who) => {
  const history = [{ at: at(1), step: 'supervise', department: 'CGJ', detail: { role: 'inspector', ...named } }]
  expect(buildTimeline([], [order({ history })], NAMES)[0]!.who).toBe(who)
})

test('a result is shown with its own corrections, not with those of an earlier one', () => {
  const entries = [
    entry(1, 'work_order.completed', {}),
    entry(2, 'correct_result', { text: '是电缆' }),
    entry(3, 'work_order.completed', {}),
    entry(4, 'correct_result', { text: '照片传错了' }),
  ]
  const corrections = correctionsOfResult(buildTimeline(entries, [], NAMES))
  expect(corrections.map(({ quotes }) => quotes[0]?.text)).toEqual(['照片传错了'])
})

test('the end of a supervision is told once, whether or not an order has recorded it', () => {
  const ended_at = at(9)
  const instruction = { at: at(1), by: 'somebody', role: 'inspector', text: '今天派出', due_on: '2026-03-05' }
  const given = { ...instruction, case_id: 'case', number: '1', at_centre: false, entries: [instruction], ended_at }
  const told = withSupervision([], given)
  expect(told.map(({ step }) => step)).toEqual(['supervise', 'end_supervision'])
  expect(withSupervision(told.slice(1), given)).toEqual(told)
})

test('a corrected rating says that the earlier score no longer counts', () => {
  const [line] = buildTimeline([entry(1, 'correct_rating', { score: '3', was_score: '5' })], [], NAMES)
  expect(told(line!)).toContain('原来的5分不再计入')
})
