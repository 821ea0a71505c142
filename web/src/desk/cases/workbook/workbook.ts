import { UTC_OFFSET_MS } from '../../../time/calendar'
import { DAY_MS } from '../../../time/clock'
import parts from './parts.json'
import { ZipEntry, zip } from './zip'

/** A string is always written as text, never as a formula, a number or a date. */
export type Cell = string | number | Date | null | undefined

/** The styles of `parts.json`. */
const [TEXT_STYLE, TIME_STYLE, HEADING_STYLE] = [1, 2, 3]
const XLSX_MIME_TYPE = 'application/vnd.openxmlformats-officedocument.spreadsheetml.sheet'
/** The Unix epoch as a spreadsheet date: days since 1899-12-30, in the district's time. */
const EPOCH_DAYS = 25_569 + UTC_OFFSET_MS / DAY_MS
/** Characters that XML does not allow. */
const UNWRITABLE = /[^\t\n\r -\ufffd]/g

const escapeXml = (text: string): string =>
  text
    .replace(UNWRITABLE, '')
    .replace(/[&<>]/g, mark => `&#${mark.charCodeAt(0)};`)
    // A spreadsheet reads `_x0041_` as a character's code.
    .replace(/_(?=x[\da-f]{4}_)/gi, '_x005F_')

function cellXml(value: Cell, at: string, style: number): string {
  if (value instanceof Date) return `<c r="${at}" s="${TIME_STYLE}"><v>${value.getTime() / DAY_MS + EPOCH_DAYS}</v></c>`
  if (typeof value === 'number') return `<c r="${at}"><v>${value}</v></c>`
  if (!value) return ''
  return `<c r="${at}" s="${style}" t="inlineStr"><is><t xml:space="preserve">${escapeXml(value)}</t></is></c>`
}

const LETTERS = 26
/** Return a column's letters: 0 is A, 26 is AA. */
const columnName = (column: number): string =>
  column < 0
    ? ''
    : columnName(Math.floor(column / LETTERS) - 1) + String.fromCharCode('A'.charCodeAt(0) + (column % LETTERS))

/** An .xlsx file with one sheet, to which rows are added as they come. */
export class Workbook {
  private readonly sheet: ZipEntry
  private rowCount = 0

  /** A column's width is in Latin letters. */
  constructor(private readonly columns: readonly { name: string; width: number }[]) {
    const widths = columns.map(
      ({ width }, at) => `<col min="${at + 1}" max="${at + 1}" width="${width}" customWidth="1"/>`,
    )
    const start = `${parts.declaration}${parts.sheet}<cols>${widths.join('')}</cols><sheetData>`
    this.sheet = new ZipEntry('xl/worksheets/sheet1.xml', start)
    this.add([columns.map(({ name }) => name)], HEADING_STYLE)
  }

  add(rows: readonly Cell[][], style = TEXT_STYLE): void {
    const written = rows.map(cells => {
      const row = ++this.rowCount
      return `<row r="${row}">${cells.map((each, at) => cellXml(each, `${columnName(at)}${row}`, style)).join('')}</row>`
    })
    this.sheet.append(written.join(''))
  }

  finish(): Promise<Blob> {
    this.sheet.append(
      `</sheetData><autoFilter ref="A1:${columnName(this.columns.length - 1)}${this.rowCount}"/></worksheet>`,
    )
    const others = Object.entries(parts.files).map(([name, xml]) => new ZipEntry(name, parts.declaration + xml))
    return zip([...others, this.sheet], XLSX_MIME_TYPE)
  }
}
