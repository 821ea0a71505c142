import { expect, test, vi } from 'vitest'
import { callAs } from '../src/api/call'
import type { ImportView } from '../src/api/types'
import { startImport, isUnanswered, restoreImport } from '../src/desk/imports/job'
import { groupRowsByError, gridWithCommunity, missingColumns, rowErrors } from '../src/desk/imports/preview'
import { isMapFile } from '../src/desk/reference/mapFile'
import { fakeServer, json, refusal } from './server'
import { waitFor } from './waiting'

const ROSTER = {
  source: { file: new File(['姓名'], '居民.csv'), columns: {} },
  grid: '',
  kind: 'persons',
  correct: false,
}
const TAKE = { dry_run: false, skip_faulty: true }

async function checkedBy(account: string) {
  callAs(account)
  const server = fakeServer(() => json({ import_id: 'checked', state: 'done', dry_run: true }))
  await startImport(ROSTER, { dry_run: true, skip_faulty: true })
  expect(isUnanswered.value).toBe(false)
  return server
}

test('a page that is loaded anew before an import is answered knows that it was sent', async () => {
  await checkedBy('anna')
  const answering = globalThis.fetch
  const hanging = vi.fn(() => new Promise<Response>(() => {}))
  vi.stubGlobal('fetch', hanging)
  void startImport(ROSTER, TAKE)
  await waitFor(() => expect(hanging).toHaveBeenCalled())

  vi.stubGlobal('fetch', answering)
  callAs('ben')
  await restoreImport()
  expect(isUnanswered.value).toBe(false)
  callAs('anna')
  await restoreImport()
  expect(isUnanswered.value).toBe(true)
})

test('an import that is refused or accepted leaves no doubt', async () => {
  const server = await checkedBy('carl')
  server.handler = () => refusal(409, 'too_many_imports')
  await expect(startImport(ROSTER, TAKE)).rejects.toMatchObject({ status: 409 })
  expect(isUnanswered.value).toBe(false)
  server.handler = () => json({ import_id: 'taken' })
  await startImport(ROSTER, TAKE)
  expect(isUnanswered.value).toBe(false)
})

const FAULTS = [
  { row: 2, column: 'birthday', code: 'required' },
  { row: 3, column: 'id_number', code: 'number_or_phone' },
  { row: 4, column: 'name', code: 'required' },
]
const withColumns = (...columns: string[]) =>
  ({ kind: 'persons', faults: FAULTS, columns: columns.map(read_as => ({ read_as })) }) as unknown as ImportView

test.each([
  [['name', 'home', 'phone'], ['birthday'], [4]],
  [['name', 'home', 'birthday'], [], [2, 3, 4]],
  [['name', 'home'], ['birthday'], [4]],
  [['name', 'home', 'id_number'], [], [2, 3, 4]],
])('a roster with %j lacks %j, which is said once and not for each row', (columns, missing, rows) => {
  expect(missingColumns(withColumns(...columns))).toEqual(missing)
  expect(rowErrors(withColumns(...columns)).map(({ row }) => row)).toEqual(rows)
})

test('a list of flats needs no column of a roster', () => {
  expect(missingColumns({ ...withColumns('home'), kind: 'units' })).toEqual([])
})

test('a community is named once with its grid', () => {
  expect(gridWithCommunity({ community: '朝阳社区', grid: '朝阳社区第一网格' })).toBe('朝阳社区第一网格')
  expect(gridWithCommunity({ community: '朝阳社区', grid: '第一网格' })).toBe('朝阳社区 第一网格')
})

test('files of outlines are told from lists', () => {
  const maps = ['边界.zip', 'WG.SHP', 'a.kml', 'a.kmz', 'a.geojson', 'a.json']
  expect([...maps, '网格.xlsx', '网格.zip.csv'].filter(isMapFile)).toEqual(maps)
})

test('a mistake that many rows share is listed once', () => {
  const fault = (row: number, text: string) => ({ row, column: 'community', code: 'unknown', text })
  const faults = [fault(2, '没有这个社区'), fault(3, '缺少单元'), fault(9, '没有这个社区')]
  expect([...groupRowsByError(faults)]).toEqual([
    ['没有这个社区', [2, 9]],
    ['缺少单元', [3]],
  ])
})
