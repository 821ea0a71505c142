import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { h, type SetupContext } from 'vue'
import { callAs } from '../src/api/call'
import { refreshAll } from '../src/api/query'
import { pendingDecisions, sendDueDecisions, undo } from '../src/case/centre/triageDecisions'
import Triage from '../src/desk/triage/Triage.vue'
import * as drafts from '../src/forms/draftStorage'
import { uuid } from '../src/lib/uuid'
import { wideScreen } from '../src/router/router'
import { pressKeys, typeInto, within } from './controls'
import { caseView, steps } from './panes'
import { inHours, showTodos } from './todos'
import { waitFor, waitUntil } from './waiting'

vi.mock('../src/desk/Frame.vue', () => ({
  default: (_: object, { slots }: SetupContext) => h('div', slots.default!()),
}))

const MISHEARD = '路登不亮'
const TRANSCRIPTS = [{ media_id: 'm0', text: MISHEARD, unheard: true }]

beforeEach(() => {
  callAs(uuid())
  vi.spyOn(wideScreen, 'matches', 'get').mockReturnValue(true)
  Element.prototype.scrollIntoView = () => {}
})
afterEach(() => {
  while (undo().length);
})

const decided = () => [...pendingDecisions.values()].map(({ body }) => body)

async function openReport({
  transcripts = TRANSCRIPTS,
  recordings = 1,
  isCovered = false,
  danger = false,
  shown = {},
} = {}) {
  const id = uuid()
  const report = (caseId: string, hours: number) => ({
    ...{ case_id: caseId, number: caseId, version: 3, reported_at: inHours(-1), due_at: inHours(hours) },
    suggestions: [{ category: 'lamp', share: 0.9 }],
  })
  const sounds = Array.from({ length: recordings }, (_, n) => ({
    media_id: `m${n}`,
    kind: 'sound',
    stage: 'report',
    url: 'x',
  }))
  const view = caseView({ case_id: id, text: '', state: 'reported', evidence: sounds, actions: steps('add_text') })
  const world = {
    todos: [],
    reports: [{ ...report(id, 1), danger, ...(transcripts.length && { transcripts }) }, report('next', 2)] as object[],
    answers: {
      [`/cases/${id}`]: { ...view, ...shown },
      [`/cases/${id}/evidence`]: { items: sounds },
      [`/cases/${id}/classification`]: { version: 5 },
    },
  }
  const list = showTodos(Triage, world)
  const findField = () => list.page.querySelector<HTMLTextAreaElement>('.summary textarea')
  document.elementFromPoint = () => (isCovered ? null : findField())
  const field = await waitUntil(findField)
  const { says } = within(list.page)
  return {
    ...list,
    id,
    field,
    findField,
    says,
    untilSeen: () => says('分类时一并记下'),
    async type(text: string) {
      await typeInto(field, text)
    },
    async transcribe() {
      world.reports[0] = { ...world.reports[0], transcripts: TRANSCRIPTS }
      refreshAll()
      await says(`机器转写：${MISHEARD}`)
    },
  }
}

test('the key that classifies accepts a transcript, for the open report alone', async () => {
  const { field, says, untilSeen } = await openReport()
  await says('录音里说了什么（机器转写，可能有误）')
  expect(field.value).toBe(MISHEARD)
  await untilSeen()
  await pressKeys('*', '1')
  expect(decided()).toEqual([{ category: 'lamp', heard: MISHEARD }, { category: 'lamp' }])
})

test('a correction survives an undo, and leaves the device once it has arrived', async () => {
  const { id, type, untilSeen, findField, says } = await openReport()
  await untilSeen()
  await type('路灯不亮')
  await says(`机器转写，可能有误： ${MISHEARD}`)
  await pressKeys('1', 'z')
  await waitFor(() => expect(findField()?.value).toBe('路灯不亮'))
  await untilSeen()
  await pressKeys('1')
  expect(decided()).toEqual([{ category: 'lamp', heard: '路灯不亮' }])
  sendDueDecisions(true)
  await waitFor(async () => expect((await drafts.loadDraft(drafts.draftName(`heard ${id}`)))[0]).toBeUndefined())
})

test('a transcript that has just arrived stops the key once', async () => {
  const { transcribe, says, untilSeen } = await openReport({ transcripts: [], isCovered: true })
  await transcribe()
  await pressKeys('1')
  expect(decided()).toEqual([])
  await says('请先看一眼机器转写')
  await untilSeen()
  await pressKeys('1')
  expect(decided()).toEqual([{ category: 'lamp', heard: MISHEARD }])
})

test('a key that comes before the stored draft has loaded still brings the transcript into view', async () => {
  let finishLoading = () => {}
  const loading = new Promise<[undefined, undefined]>(
    resolve => (finishLoading = () => resolve([undefined, undefined])),
  )
  const load = vi.spyOn(drafts, 'loadDraft').mockReturnValue(loading)
  const { untilSeen } = await openReport({ isCovered: true })
  load.mockRestore()
  await pressKeys('1')
  finishLoading()
  await untilSeen()
})

test('a transcript that is out of sight is not accepted, however long it waits', async () => {
  await openReport({ isCovered: true })
  const looks = vi.spyOn(document, 'elementFromPoint')
  await waitUntil(() => looks.mock.calls.length > 5)
  await pressKeys('1')
  expect(decided()).toEqual([])
})

test('an unseen transcript does not hold a danger back, and stays unheard', async () => {
  await openReport({ isCovered: true, danger: true })
  await pressKeys('1')
  expect(decided()).toEqual([{ category: 'lamp' }])
})

test('a transcript replaces neither typed words nor an empty field under the cursor', async () => {
  const { field, type, transcribe, says, untilSeen } = await openReport({ transcripts: [] })
  field.dispatchEvent(new Event('focus'))
  await transcribe()
  await says(`机器转写，可能有误： ${MISHEARD}`)
  expect(field.value).toBe('')
  await type('南门路灯坏了')
  field.dispatchEvent(new Event('blur'))
  await untilSeen()
  await pressKeys('1')
  expect(decided()).toEqual([{ category: 'lamp', heard: '南门路灯坏了' }])
})

test("one recording's transcript does not mark another as heard", async () => {
  const { says } = await openReport({ recordings: 2 })
  await says('有的录音没有转写')
  await waitUntil(async () => (await pressKeys('1'), decided().length))
  expect(decided()).toEqual([{ category: 'lamp' }])
})

test('without a transcript, the key only classifies', async () => {
  const { type } = await openReport({ transcripts: [] })
  await type('还没写完')
  await pressKeys('1')
  expect(decided()).toEqual([{ category: 'lamp' }])
})

test('a recording that came after the first was written down has a field, even without a transcript', async () => {
  const additions = [{ at: inHours(-1), role: 'dispatcher', text: '路灯不亮' }]
  const { field } = await openReport({ transcripts: [], shown: { additions, unheard: true } })
  expect(field.value).toBe('')
})
