import { expect, test, vi } from 'vitest'
import { h, type SetupContext } from 'vue'
import Deadline from '../src/case/desk/Deadline.vue'
import HistoryImports from '../src/desk/tickets/HistoryImports.vue'
import SheetImport from '../src/desk/tickets/SheetImport.vue'
import { chooseFiles, within } from './controls'
import { openAs } from './pages'
import { fakeServer, json } from './server'
import { waitFor } from './waiting'

vi.mock('../src/desk/Frame.vue', () => ({
  default: (_: object, { slots }: SetupContext) => h('div', slots.default!()),
}))

test('the preview counts what its button imports, and names a deadline that would change', async () => {
  const { page, says } = openAs('committee', SheetImport, { kind: 'tickets' })
  const change = { row: 2, ticket: 'T2', was_due_at: '2027-01-11T04:00:00Z', due_at: '2027-01-07T04:00:00Z' }
  const counts = { rows: 3, new: 0, known: 3, rescheduled: 1 }
  fakeServer(() => json({ ...counts, missing: [], columns: {}, headings: [], deadline_changes: [change] }))
  const field = page.querySelector<HTMLInputElement>('#sheet')!
  await chooseFiles(field, new File(['1'], 'tickets.csv'))
  await says('导入1行')
  expect(page.textContent).toContain('1行可以导入，2行以前导入过')
  expect(page.textContent).toMatch(/T2.*1月11日.*→.*1月7日/)
})

test('the result says that known rows were acted on', async () => {
  const { page, says } = openAs('committee', SheetImport, { kind: 'tickets' })
  const counts = { rows: 3, new: 0, known: 3, updated: 2, faulty: 0, left: 0 }
  fakeServer(() => json({ ...counts, missing: [], columns: {}, headings: [], faults: [], dangers: [] }))
  const field = page.querySelector<HTMLInputElement>('#sheet')!
  await chooseFiles(field, new File(['1'], 'tickets.csv'))
  await says('导入2行')
  await within(page).press('导入2行')
  await says('已导入2行，1行以前导入过')
})

test.each([
  ['2099-01-11T02:00:00Z', '1月11日'],
  ['2099-01-13T02:00:00Z', '1月12日'],
])("with the city's deadline at %s, the large one is %s", (cityDueAt, day) => {
  const span = { since: 0, due: Date.parse('2099-01-12T10:00:00Z'), reason: 'initial' }
  const { page } = openAs('committee', Deadline, {
    span,
    cityDueAt,
    provisional: false,
    isDecided: false,
    category: undefined,
  })
  expect(page.querySelector('.due')!.textContent).toContain(day)
})

function checkFile(report: object) {
  const counts = { rows: 2, new: 2, known: 0, faulty: 0, left: 0, columns: {}, faults: [], dangers: [] }
  const sheet = openAs(
    'hotline',
    SheetImport,
    { kind: 'tickets' },
    { '/city-tickets/imports': { ...counts, ...report } },
  )
  const field = sheet.page.querySelector<HTMLInputElement>('#sheet')!
  chooseFiles(field, new File(['1'], 'tickets.csv'))
  return { ...sheet, lastForm: () => Object.fromEntries(sheet.posted().pop()![1] as FormData) }
}

test('a danger in the file comes first, and can be imported before anything is mended', async () => {
  const { page, press, lastForm, says } = checkFile({ waiting_dangers: [{ row: 3, ticket: 'T2', excerpt: '煤气味' }] })
  await says('煤气味')
  expect(page.querySelector('[role=alert]')!.textContent).toContain('1行可能有生命危险')
  await press('立即导入')
  await waitFor(() => expect(lastForm().dry_run).not.toBe('true'))
})

test('an unknown heading is asked about, and the file is checked again with the answer', async () => {
  const match = { sheets: [''], sheet: 0, missing: ['number'], fields: [], columns: [{ heading: '市级单据' }] }
  const { says, fill, lastForm } = checkFile({ match })
  await says('请在下面选出哪一列是“编号”')
  await fill('市级单据', 'number')
  await waitFor(() => expect(JSON.stringify(lastForm())).toContain('市级单据'))
})

test('phones that an import would lose are named before it', async () => {
  const { says } = checkFile({ columns: { phone: '' }, faults: [{ row: 5, cause: 'phone' }] })
  await says('再导入一次也补不上电话')
  await says('第5行的电话不完整或不止一个。')
})

test('an import of history is undone after a question', async () => {
  vi.stubGlobal('confirm', () => true)
  const items = [{ import_id: 'h', at: '2026-03-02T01:00:00Z', cases: 450 }]
  const { press, posts } = openAs('operator', HistoryImports, {}, { '/history/imports': { items } })
  await press('撤销这次导入')
  await posts(['/history/imports/h/removal', {}])
})
