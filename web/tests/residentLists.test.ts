import { expect, onTestFinished, test, vi } from 'vitest'
import { countMissing, requiredColumns, toCells, toTable } from '../src/desk/lists/columns'
import { parseHeadings, suggestSource } from '../src/desk/lists/headings'
import ListsPage from '../src/desk/lists/ListsPage.vue'
import { useResidentList } from '../src/desk/lists/residentList'
import { groupByFloor } from '../src/desk/people/floors'
import { communities } from '../src/district/names'
import { places } from '../src/session/session'
import { within } from './controls'
import { mount, openAs } from './pages'
import { fakeServer, json } from './server'
import { waitFor } from './waiting'

vi.mock('../src/desk/workbook')

test.each([
  ['序号\t姓 名\t"身份证\n号码"\t*年龄（周岁）\t\t备注\t\r\n', 'serial,name,id_number,age,,'],
  ['高龄老人登记表\t\t\n序号\t姓名\t现居住地址\n1\t张三\t桥头街', 'serial,name,household'],
  ['姓名、性别，户籍所在地', 'name,sex,address'],
  ['姓名 联系电话 紧急联系人 联系电话', 'name,phone,emergency_name,emergency_phone'],
  ['姓名 监护人 联系电话 姓名 电话（子女） 地址（户籍）', 'name,,,,,'],
  ['姓名|监护人姓名|关系|性别|联系电话|所属社区', 'name,,,,,community'],
  ['姓名|紧急联系人|与老人关系|联系电话|居民身份证号', 'name,emergency_name,,emergency_phone,'],
  ['户主姓名|姓名|性别|监护人|本人电话|身份证号', ',name,sex,,phone,id_number'],
  ['与户主关系 身份证号 是否低保 低保/特困', 'relation,id_number,,on_allowance'],
])('the headings %j are read as %s', (text, sources) => {
  expect(
    parseHeadings(text)
      .map(({ source }) => source)
      .join(),
  ).toBe(sources)
})

test('a form discloses only what it asks for, and counts its rows', () => {
  const form = parseHeadings('序号 出生年月 银行卡号 电话')
  const columns = requiredColumns(form)
  expect(columns).toEqual(['birthday', 'phone'])
  const rows = [{ person_id: 'a', cells: ['1940-02-29', '03532296000'] }]
  expect(toCells({ columns, rows }, form)).toEqual([[1, '1940-02', '', '03532296000']])
})

test('a heading that nearly fits gets a suggestion', () => {
  expect(parseHeadings('所属街道')[0]!.source).toBe('street')
  expect(['是否低保', '子女电话', '银行卡号'].map(suggestSource)).toEqual(['on_allowance', 'emergency_phone', ''])
})

test('a table marks a reported death, and its gaps are counted', () => {
  const form = parseHeadings('姓名 身份证号')
  const rows = [{ person_id: 'a', cells: ['张三', ''], reported: 'death' as const }]
  const listing = { columns: requiredColumns(form), rows }
  expect(toTable(listing, form).headings).toHaveLength(3)
  expect(toTable(listing, form).rows[0]![2]).toMatch(/去世|dead/)
  expect(countMissing(listing, form)).toEqual([{ heading: '身份证号', count: 1 }])
})

test('floors go from the top down, and no door is left out', () => {
  const floors = groupByFloor(['102', '东户', '1201室', '101', 'flat 901'].map(name => ({ name })))
  expect(floors.map(({ floor, doors }) => `${floor}: ${doors.map(({ name }) => name)}`)).toEqual([
    '12: 1201室',
    '9: flat 901',
    '1: 101,102',
    '0: 东户',
  ])
})

function mountList() {
  let list!: ReturnType<typeof useResidentList>
  mount(document.createElement('div'), {
    setup() {
      list = useResidentList()
      return () => null
    },
  })
  return list
}

test('showing always reads the list again, and an export does after a minute', async () => {
  vi.useFakeTimers({ toFake: ['Date'] })
  onTestFinished(() => void vi.useRealTimers())
  const server = fakeServer(({ body }) => json({ ...(body as object), rows: [], total: {}, grids: [] }))
  const countReads = () => server.received.filter(({ path }) => path === '/residents/list').length
  const list = mountList()
  await list.load()
  await list.load()
  await list.exportList()
  expect(countReads()).toBe(2)
  vi.setSystemTime(Date.now() + 61_000)
  await list.exportList()
  expect(countReads()).toBe(3)
})

test('the gaps of every chosen column are counted', () => {
  const form = parseHeadings('序号 姓名 户籍所在地 银行卡号')
  const listing = { columns: requiredColumns(form), rows: [{ person_id: 'a', cells: ['张三', ''] }] }
  expect(countMissing(listing, form)).toEqual([{ heading: '户籍所在地', count: 1 }])
})

test('the counts catch up with a list that has grown', async () => {
  const rows: object[] = []
  fakeServer(() => json({ columns: [], rows, total: { people: rows.length }, grids: [] }))
  const list = mountList()
  await vi.waitFor(() => expect(list.counts.data.value?.total.people).toBe(0))
  rows.push({ person_id: 'a', cells: [] })
  await list.load()
  await vi.waitFor(() => expect(list.counts.data.value?.total.people).toBe(1))
})

test('the district gets the numbers of grids and communities, and no list', async () => {
  communities.value = [{ code: 'c02', name_zh: '段南沟社区' }] as typeof communities.value
  places.value = [{ code: 'c02-g01', name_zh: '第一网格' }] as typeof places.value
  const counts = { total: { people: 9 }, grids: [{ grid: 'c02-g01', numbers: { people: 9 } }] }
  const { page, findButton } = openAs('dispatcher', ListsPage, { community: 'c02' }, { '/residents/counts': counts })
  await waitFor(() => expect(page.querySelector('tbody')?.textContent).toContain('第一网格'))
  await within(page).press('全区各社区')
  await waitFor(() => expect(page.querySelector('tbody')?.textContent).toContain('段南沟社区'))
  expect(findButton('显示名单')).toBeUndefined()
})
