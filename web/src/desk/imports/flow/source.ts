import type { MatchedColumn, TableMatch } from '../../../api/types'

/** A file with the sheet and the headings that were chosen for it. It is never stored on the device. */
export interface ImportSource {
  file: File
  sheet?: number | undefined
  /** Headings by field; an empty one leaves the field out. */
  columns: Record<string, string>
}

export const UPLOAD = { timeoutS: 180 }

/** Whether a job in this state has not ended. */
export const isRunning = (state: string): boolean => ['queued', 'checking', 'writing'].includes(state)

/** Whether the rows can be read without a further choice. */
export const isSettled = (match: TableMatch | null | undefined): boolean =>
  !match || (match.sheet !== null && !match.missing.length)

/** Return the source with a column read as `field`, or left out if that is empty. */
export function withColumn(
  source: ImportSource,
  match: TableMatch,
  column: MatchedColumn,
  field: string,
): ImportSource {
  const columns = Object.fromEntries(Object.entries(source.columns).filter(([, each]) => each !== column.heading))
  if (field) columns[field] = column.heading
  else if (column.field) {
    const other = match.columns.find(each => each.field === column.field && each.heading !== column.heading)
    columns[column.field] = other?.heading ?? ''
  }
  return { ...source, sheet: match.sheet ?? undefined, columns }
}

/** Build the body of an import request. Empty fields are left out, and lists are joined with commas. */
export function buildUpload(
  { file, sheet, columns }: ImportSource,
  fields: Record<string, string | number | boolean | (string | number)[] | undefined> = {},
): FormData {
  const body = new FormData()
  for (const [name, value] of Object.entries({ ...fields, ask: true, sheet, columns: JSON.stringify(columns) })) {
    const text = String(value ?? '')
    if (text) body.append(name, text)
  }
  body.append('file', file)
  return body
}
