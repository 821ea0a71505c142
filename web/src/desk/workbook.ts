import { save } from '../api/client'
import { localDay } from '../time/calendar'

/** A string is always written as text, never as a formula, a number or a date. */
export type Cell = string | number | null | undefined

const MIN_WIDTH = 8
const MAX_WIDTH = 50
const PADDING = 4
const ROWS_TO_MEASURE = 200

/** A Chinese character is as wide as two Latin letters. */
const widthOf = (cell: Cell): number => String(cell ?? '').replace(/[^ -~]/g, '  ').length + PADDING

/** Save a table as an .xlsx file. */
export async function exportTable(title: string, headings: string[], rows: Cell[][]): Promise<void> {
  const { default: writeWorkbook } = await import('write-excel-file/universal-single-thread')
  const sample = [headings, ...rows.slice(0, ROWS_TO_MEASURE)]
  const columns = headings.map((_, at) => ({
    width: Math.min(MAX_WIDTH, Math.max(MIN_WIDTH, ...sample.map(row => widthOf(row[at])))),
  }))
  const head = headings.map(value => ({ value, fontWeight: 'bold' as const }))
  const file = await writeWorkbook([head, ...rows], { columns, stickyRowsCount: 1 }).toBlob()
  save(file, `${title}-${localDay()}.xlsx`)
}
