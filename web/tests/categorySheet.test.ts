import { expect, test } from 'vitest'
import { nextTick } from 'vue'
import type { CategoryView, ListedCategory } from '../src/api/types'
import FileImport from '../src/desk/reference/FileImport.vue'
import CategorySheet from '../src/desk/reference/sheet/CategorySheet.vue'
import { noChoices, withChoice } from '../src/desk/reference/sheet/choices'
import DepartmentsStep from '../src/desk/setup/DepartmentsStep.vue'
import { toCategoryItems } from '../src/pickers/items'
import { categories } from '../src/session/session'
import { chooseFiles, enter, within } from './controls'
import { mount, newPage } from './pages'
import { fakeServer, json } from './server'
import { waitFor } from './waiting'

const ITEMS = [
  { code: '10', parent: null, name_zh: '文体', state: 'redefined', replaces: '人力社保' },
  { code: '5', parent: '10', name_zh: '场馆', state: 'new', limit: '5wd', traits: {}, proposed: ['limit'] },
] as unknown as ListedCategory[]

async function checkFile(job: object): Promise<Element> {
  fakeServer(() => json({ job_id: 'j', dry_run: true, ...job }))
  const page = newPage()
  mount(page, FileImport)
  const input = page.querySelector<HTMLInputElement>('[type=file]')!
  await chooseFiles(input, new File(['a'], 'a.csv'))
  return page
}

test('a preview says how many changes it does not list', async () => {
  const page = await checkFile({ state: 'done', outcome: { changed: 7, communities: [], others: [], unlisted: 7 } })
  await waitFor(() => expect(page.textContent).toContain('另有7项变更没有列出'))
})

test('a refused file shows each faulty row, and counts the rest', async () => {
  const [refusal, other] = ['第2行', '第9行'].map(detail => ({ detail, fields: {} }))
  const page = await checkFile({ state: 'refused', refusal, more_refusals: [other], unlisted_refusals: 3 })
  await waitFor(() => expect(page.textContent).toMatch(/有5处错误.*第2行.*第9行.*另有3处/s))
})

test('a number with a new meaning is pointed out, and a whole group gets one time limit', async () => {
  const page = newPage()
  const chosen: unknown[] = []
  const preview = {
    applications: [],
    items: ITEMS,
    purposes: [],
    closed: [],
    kept: [],
    standard: [],
    unknown_leads: [],
  }
  mount(page, CategorySheet, {
    preview,
    choices: noChoices(),
    busy: false,
    onChoose: (each: unknown) => chosen.push(each),
  })
  expect(page.querySelector('details:not([open])')!.textContent).toContain('编号10原来是“人力社保”，今后是“文体”')
  await within(page).press('整组修改')
  await nextTick()
  const limit = page.querySelector<HTMLSelectElement>('[role=group] select')!
  await enter(limit, '3wd')
  await within(page).press('更新预览')
  expect(chosen).toEqual([{ ...noChoices(), items: { 10: { limit: '3wd' } } }])
})

test('a choice for a group replaces earlier ones for its rows, in that field alone', () => {
  const before = withChoice(noChoices(), ITEMS, '5', { limit: '2h', lead: 'street' })
  expect(withChoice(before, ITEMS, '10', { limit: '3wd' }).items).toEqual({
    5: { lead: 'street' },
    10: { limit: '3wd' },
  })
})

const LEADS = {
  applications: [],
  items: [
    ITEMS[0],
    { ...ITEMS[1], lead: 'street' },
    { ...ITEMS[1], code: '6', name_zh: '杂项', lead: 'DDC', unassigned: true },
  ],
  purposes: [],
  closed: [{ code: '1', name_zh: '旧类别' }],
  kept: [],
  standard: [],
  unknown_leads: [],
}

test('the categories without a lead are counted and can be shown alone', async () => {
  const page = newPage()
  mount(page, CategorySheet, { preview: LEADS, choices: noChoices(), busy: false })
  expect(page.textContent).toMatch(/1个类别没有写责任单位.*事发地的街道办事处/s)
  await within(page).press('只看这些')
  await nextTick()
  expect([page.textContent.includes('杂项'), page.textContent.includes('场馆')]).toEqual([true, false])
})

test('a built-in application is kept until one category is chosen to replace it', async () => {
  const page = newPage()
  const chosen: unknown[] = []
  const preview = { ...LEADS, items: LEADS.items.slice(1), applications: [{ code: '0801', name_zh: '低保' }] }
  const choices = { ...noChoices(), items: { 5: { resembles: '0801' } } }
  mount(page, CategorySheet, { preview, choices, busy: false, onChoose: (each: unknown) => chosen.push(each) })
  page.querySelector('details')!.dispatchEvent(new Event('toggle'))
  await nextTick()
  const question = page.querySelector<HTMLSelectElement>('details select')!
  expect(question.options[question.selectedIndex]!.text).toBe('沿用“低保”')
  await enter(question, '6')
  expect(chosen).toEqual([{ ...noChoices(), items: { 5: {}, 6: { resembles: '0801' } } }])
})

test('a preview counts the categories of the sheet, not the changes that they bring', async () => {
  const outcome = { changed: 9, communities: [], others: [], categories: LEADS }
  const page = await checkFile({ state: 'done', outcome })
  await waitFor(() => expect(page.textContent).toContain('将导入2个类别，停用1个内置类别'))
  await waitFor(() => expect(page.textContent).toContain('表中有2个类别'))
  expect(page.textContent).not.toContain('9项')
})

test('the checklist offers the sheet of categories after the list of units', async () => {
  fakeServer(() => new Promise<Response>(() => {}))
  const page = newPage()
  mount(page, DepartmentsStep)
  expect(page.textContent).toMatch(/导入本区的单位名单\s*导入本区的类别表/)
  await within(page).press('导入本区的类别表')
  await waitFor(() => expect(page.querySelector('[type=file]')).not.toBeNull())
})

test('a picker lists the district’s groups by number, and the gathered built-in ones last', () => {
  const tree = [
    ['S-OTHER'],
    ['05', 'S-OTHER'],
    ['0501', '05'],
    ['10'],
    ['11', '10'],
    ['2'],
    ['21', '2'],
    ['T'],
    ['T1', 'T'],
  ]
  categories.value = tree.map(([code, parent]) => ({ code, parent, name_zh: code }) as CategoryView)
  const leaves = categories.value.filter(({ code }) => !tree.some(([, parent]) => parent === code))
  expect(toCategoryItems(leaves).map(each => each.key)).toEqual(['21', '11', 'T1', '0501'])
})
