import { expect, test, vi } from 'vitest'
import type { CanvassView } from '../src/api/types'
import { exportPremises } from '../src/desk/canvass/exporting'
import { exportTable } from '../src/desk/workbook'

vi.mock('../src/desk/workbook')

test('the file of premises has the note of the answer that counts, and no worker', async () => {
  const shop = (result: string, ...notes: string[]) => ({
    address: { zh: '11号楼', en: 'Building 11' },
    premises: { name: '面馆', use: 'shop' },
    result,
    failed: [0],
    answers: notes.map(note => ({ result, note, day: '2024-05-01', author: '王芳' })),
  })
  const targets = [shop('failed', '没有灭火器', '灭火器过期'), shop('refused', '不让进后厨')]
  await exportPremises({ subject: 'premises', questions: ['灭火器有效'], targets } as unknown as CanvassView)
  const rows = vi.mocked(exportTable).mock.calls[0]![2]
  expect(rows.map(row => row[6])).toEqual(['灭火器过期', '不让进后厨'])
  expect(JSON.stringify(rows)).not.toContain('王芳')
})
