import { Problem } from '../../api/call'
import { api, save } from '../../api/client'
import type { ExportedCase } from '../../api/types'
import { dueOf } from '../../case/queue/due'
import { nameOfCode, readNames } from '../../district/names'
import { stateInList } from '../../steps/caseState'
import { now } from '../../time/clock'
import { t as ofArchive } from '../archive/words'
import type { TableFilters } from './address'
import { toRequestBody } from './filterState'
import { t } from './words'
import { Workbook, type Cell } from './workbook/workbook'

export const AT_ONCE = 500
const TRIES = 4
const RETRY_DELAY_S = 2
const MIN_SATISFIED_SCORE = 4
const DISTRICT_AHEAD_MS = 8 * 3_600_000

const toDate = (at: string | null): Date | null => (at ? new Date(at) : null)
/** The closure `satisfied` stands for any score. */
const closureLabel = ({ closure, score }: ExportedCase): string | undefined =>
  closure === 'satisfied' && score && score < MIN_SATISFIED_SCORE ? t.rated : ofArchive.closures[closure ?? '']

/** A file gets passed on, so it holds no confidential words, whoever has made it. */
export const textOf = ({ text, confidential }: ExportedCase): string => (confidential ? t.notExported : text)

const COLUMNS: [name: keyof typeof t.columns, width: number, cell: (row: ExportedCase) => Cell][] = [
  ['number', 25, row => row.number],
  ['text', 50, textOf],
  ['address', 24, row => (row.confidential ? null : row.address)],
  ['community', 16, row => nameOfCode(row.community)],
  ['grid', 18, row => nameOfCode(row.grid)],
  ['category', 16, row => nameOfCode(row.category)],
  ['department', 20, row => nameOfCode(row.lead)],
  ['step', 14, stateInList],
  ['reported', 17, row => toDate(row.reported_at)],
  ['due', 17, row => toDate(row.due_at)],
  ['overdue', 12, row => (dueOf(row.due_at)?.isLate ? t.due.late : null)],
  ['result', 50, row => row.result],
  ['closed', 17, row => toDate(row.closed_at)],
  ['closure', 20, closureLabel],
  ['score', 8, row => row.score],
]

async function fetchCaseIds(filters: TableFilters): Promise<string[]> {
  const { case_ids: ids, complete } = await api.post('/cases/table/ids', toRequestBody(filters))
  if (!complete) throw new Error(t.tooMany(ids.length))
  return ids
}

/** One lost answer does not end an export of minutes. */
export async function rowsOf(ids: string[], triesLeft = TRIES): Promise<ExportedCase[]> {
  try {
    return (await api.post('/cases/table/rows', { case_ids: ids })).items
  } catch (error) {
    const problem = error instanceof Problem ? error : null
    if (triesLeft <= 1 || (problem && problem.status < 500 && problem.status !== 429)) throw error
    await new Promise(done => setTimeout(done, 1000 * (problem?.retryAfterS ?? RETRY_DELAY_S)))
    return rowsOf(ids, triesLeft - 1)
  }
}

/**
 * Save a view, or some of its cases, as an .xlsx file; return how many rows it has, or null if it was stopped.
 * The file is made on this device, so that no server keeps a copy of it. Throws: Problem, Unreachable, Error.
 */
export async function exportCases(
  what: TableFilters | string[],
  report: (done: number, all: number) => void,
  stop: AbortSignal,
): Promise<number | null> {
  const [ids] = await Promise.all([Array.isArray(what) ? what : fetchCaseIds(what), readNames(true)])
  const workbook = new Workbook(COLUMNS.map(([name, width]) => ({ name: t.columns[name], width })))
  let written = 0
  for (let done = 0; done < ids.length && !stop.aborted; done += AT_ONCE) {
    report(done, ids.length)
    const rows = await rowsOf(ids.slice(done, done + AT_ONCE))
    workbook.add(rows.map(row => COLUMNS.map(([, , cell]) => cell(row))))
    written += rows.length
  }
  if (stop.aborted) return null
  report(ids.length, ids.length)
  const today = new Date(now() + DISTRICT_AHEAD_MS).toISOString().slice(0, 10)
  save(await workbook.finish(), `${t.title}-${today}.xlsx`)
  return written
}
