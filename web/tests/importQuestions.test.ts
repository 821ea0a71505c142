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
  warnings: [{ row: 2, text: 'left out' }],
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
  expect(page.textContent).toContain(t.inRows('left out', '2'))
  expect(page.textContent).toContain(t.takeRight(2))

  page.querySelectorAll('input')[1]!.click()
  await nextTick()
  expect(page.textContent).not.toContain(t.takeRight(2))
  page.querySelector('button')!.click()
  expect(onAnswer).toHaveBeenCalledWith([3, 4])
  app.unmount()
})
