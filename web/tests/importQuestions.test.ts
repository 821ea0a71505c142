import { expect, test, vi } from 'vitest'
import { createApp, nextTick } from 'vue'
import ImportResult from '../src/desk/imports/ImportResult.vue'
import { t as rosterWords } from '../src/desk/imports/roster/words'
import { t } from '../src/desk/imports/words'
import { fakeServer, json } from './server'
import { waitFor } from './waiting'

const JOB = {
  import_id: 'i',
  kind: 'persons',
  state: 'done',
  dry_run: true,
  rows: 3,
  new: 2,
  corrected: 0,
  faulty: 1,
  faults: [],
  columns: [],
  passed_over: [],
  mentions: [3, 4].map(row => ({ row, name: '王小花', words: '配偶已故' })),
  warned: 1,
  quotes: [{ row: 2, column: 'phone', name: '马强', words: '停机' }],
  warnings: [{ row: 2, column: 'phone', text: 'left out' }],
}

test('a new answer is checked with the earlier ones before the file can be imported', async () => {
  const onAnswer = vi.fn()
  const page = document.body.appendChild(document.createElement('div'))
  const app = createApp(ImportResult, {
    job: JOB,
    hasFile: true,
    presentRows: [3],
    busy: false,
    isUnanswered: false,
    onAnswer,
  })
  app.mount(page)
  expect(page.textContent).toContain(t.mention(4, '王小花', '配偶已故'))
  expect(page.textContent).toContain(t.mention(2, '马强', '停机'))
  expect(page.textContent).toContain(t.takeRight(2))

  page.querySelectorAll('input')[1]!.click()
  await nextTick()
  expect(page.textContent).not.toContain(t.takeRight(2))
  page.querySelector('button')!.click()
  expect(onAnswer).toHaveBeenCalledWith({ presentRows: [3, 4], estates: {}, answers: {} })
  app.unmount()
})

test('a doubtful estate is settled before the file can be imported', async () => {
  const onAnswer = vi.fn()
  const page = document.body.appendChild(document.createElement('div'))
  const items = [{ community: '', grid: '', estate: '四旷小区', resembles: '四矿小区', homes: 1 }]
  const job = { ...JOB, mentions: [], new_places: { buildings: 1, homes: 1, items } }
  const app = createApp(ImportResult, {
    job,
    hasFile: true,
    presentRows: [],
    busy: false,
    isUnanswered: false,
    onAnswer,
  })
  app.mount(page)
  expect(page.textContent).not.toContain(t.takeRight(2))
  page.querySelector('input')!.click()
  await nextTick()
  page.querySelector('button')!.click()
  expect(onAnswer).toHaveBeenCalledWith({ presentRows: [], estates: { 四旷小区: '四矿小区' }, answers: {} })
  app.unmount()
})

function mount(job: object, listeners: object = {}) {
  const page = document.body.appendChild(document.createElement('div'))
  const props = { hasFile: true, presentRows: [], busy: false, isUnanswered: false, ...listeners }
  createApp(ImportResult, { job: { ...JOB, mentions: [], ...job }, ...props }).mount(page)
  const press = (text: string, at = 0) => {
    const found = [...page.querySelectorAll<HTMLElement>('button, label')]
    found.filter(each => each.textContent.trim() === text)[at]!.click()
    return nextTick()
  }
  return { page, press }
}

test('slipped phones are answered before the import, all at once and with exceptions', async () => {
  const onAnswer = vi.fn()
  const items = [2, 3].map(row => ({ key: `${row}.phone.phones_slipped`, row, name: '马强', words: '', answer: null }))
  const { page, press } = mount({ doubts: [{ code: 'phones_slipped', count: 7, unanswered: 7, items }] }, { onAnswer })
  expect(page.textContent).not.toContain(t.takeRight(2))
  expect(page.textContent).toContain(rosterWords.moreQuestions(5))
  const { yes, no } = rosterWords.questions.phones_slipped!.options
  await press(yes!)
  await press(no!, 2)
  await press('确认并重新检查')
  expect(onAnswer.mock.calls[0]![0].answers).toEqual({ phones_slipped: 'yes', '3.phone.phones_slipped': 'no' })
})

test('swapped columns are put right with one button', async () => {
  const onRemap = vi.fn()
  const misplaced = [
    { heading: '姓名', field: 'name', looks_like: 'phone' },
    { heading: '电话', field: 'phone', looks_like: 'name' },
  ]
  await mount({ misplaced }, { onRemap }).press(rosterWords.readSo)
  expect(onRemap).toHaveBeenCalledWith({ phone: '姓名', name: '电话' })
})

test('the preview says how many rows follow, and shows a change from what to what', async () => {
  const totals = { all: 60, changed: 1 }
  const row = { row: 2, outcome: 'corrected', values: { name: '马*' } }
  const changes = [{ field: 'phone', before: '120****0001', after: '120****0002' }]
  fakeServer(() => json({ preview: { totals, items: [{ ...row, changes }] } }))
  const { page, press } = mount({ preview: { totals, items: [row] } })
  expect(page.textContent).toContain(rosterWords.range(1, 1, 60))
  await press(rosterWords.listed(rosterWords.lists.changed!, 1))
  await waitFor(() => expect(page.textContent).toContain('120****0001 → 120****0002'))
})
