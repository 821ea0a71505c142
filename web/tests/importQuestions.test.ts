import { expect, test, vi } from 'vitest'
import { createApp, nextTick } from 'vue'
import ImportResult from '../src/desk/imports/ImportResult.vue'
import { t } from '../src/desk/imports/words'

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
  expect(onAnswer).toHaveBeenCalledWith({ presentRows: [3, 4], estates: {} })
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
  expect(onAnswer).toHaveBeenCalledWith({ presentRows: [], estates: { 四旷小区: '四矿小区' } })
  app.unmount()
})
