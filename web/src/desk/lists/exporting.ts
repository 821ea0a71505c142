import { save } from '../../api/client'
import { localDay } from '../../time/calendar'

const [MIN_WIDTH, MAX_WIDTH, PADDING] = [8, 50, 4]
const ROWS_TO_MEASURE = 200

/** A Chinese character is as wide as two Latin letters. */
const widthOf = (cell: string | number = ''): number => String(cell).replace(/[^ -~]/g, '  ').length + PADDING

/** Save a table as an .xlsx file, in which strings stay text. */
export async function exportTable(title: string, headings: string[], rows: (string | number)[][]): Promise<void> {
  const { Workbook } = await import('../cases/workbook/workbook')
  const sample = [headings, ...rows.slice(0, ROWS_TO_MEASURE)]
  const workbook = new Workbook(
    headings.map((name, at) => ({
      name,
      width: Math.min(MAX_WIDTH, Math.max(MIN_WIDTH, ...sample.map(row => widthOf(row[at])))),
    })),
  )
  workbook.add(rows)
  save(await workbook.finish(), `${title}-${localDay()}.xlsx`)
}
