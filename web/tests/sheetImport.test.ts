import { expect, test, vi } from 'vitest'
import { useSheetImport } from '../src/desk/tickets/importer'
import { loadLocal } from '../src/storage/store'
import { waitFor } from './waiting'

const post = vi.hoisted(() => vi.fn())
vi.mock('../src/api/client', () => ({ api: { post } }))

test('an import that broke off goes on with the counts, dangers and warnings of its first rows', async () => {
  const early = { faults: [{ row: 5, cause: 'phone' }], dangers: [{ row: 2 }] }
  post
    .mockResolvedValueOnce({ rows: 60, new: 25, faulty: 0, left: 35, ...early })
    .mockRejectedValueOnce(new Error('no network'))
    .mockResolvedValueOnce({ rows: 60, new: 35, faulty: 0, left: 0, faults: [], dangers: [] })
  const { source, report, importAll } = useSheetImport('tickets')
  source.value = { file: new File([''], 'tickets.csv'), columns: {} }
  await expect(importAll()).rejects.toThrow('no network')
  await importAll()
  expect(report.value).toMatchObject({ new: 60, known: 0, ...early })
})

test('the next page knows of an import that has not ended', async () => {
  post
    .mockRejectedValueOnce(new Error('closed'))
    .mockResolvedValue({ rows: 1, new: 1, left: 0, faults: [], dangers: [] })
  const { source, importAll, unfinished } = useSheetImport('history')
  source.value = { file: new File([''], 'old.csv'), columns: {} }
  // The draft is written only after the stored one has been read.
  await loadLocal('')
  await loadLocal('')
  await expect(importAll()).rejects.toThrow('closed')
  const next = useSheetImport('history')
  await waitFor(() => expect(next.unfinished.values.name).toBe('old.csv'))
  await importAll()
  expect(unfinished.values.name).toBe('')
})
