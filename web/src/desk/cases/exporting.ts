import { computed } from 'vue'
import { Problem } from '../../api/call'
import { api, save } from '../../api/client'
import type { CategoryView, ExportedCase } from '../../api/types'
import { describeDue } from '../../case/queue/due'
import { categoryLabel, communities, departments, nameOfCode, readNames } from '../../district/names'
import { sleep } from '../../lib/async'
import { categories, places } from '../../session/session'
import { caseStateLabel } from '../../steps/caseState'
import { localDay } from '../../time/calendar'
import { nameOf } from '../../words/words'
import { t as archiveWords } from '../archive/words'
import type { TableFilters } from './address'
import { toRequestBody } from './filterState'
import { t } from './words'
import { Workbook, type Cell } from './workbook/workbook'

export const BATCH_SIZE = 500
const TRIES = 4
const RETRY_DELAY_S = 2
const MIN_SATISFIED_SCORE = 4

const toDate = (at: string | null): Date | null => (at ? new Date(at) : null)
/** Say how a case was closed. `satisfied` is stored for any score, so a low one is labelled as only rated. */
const closureLabel = ({ closure, score }: ExportedCase): string | undefined =>
  closure === 'satisfied' && score && score < MIN_SATISFIED_SCORE ? t.rated : archiveWords.closures[closure ?? '']

/** Exports get passed around, so they never contain confidential text. */
export const exportableText = ({ text, confidential }: ExportedCase): string => (confidential ? t.notExported : text)

const categoriesByCode = computed(() => new Map(categories.value.map(each => [each.code, each])))
const placeNumbers = computed(() => new Map(places.value.map(each => [each.code, each.number])))

/** Return the groups above a category, from the first level down. */
function listGroups(code: string | null): CategoryView[] {
  const parent = categoriesByCode.value.get(categoriesByCode.value.get(code ?? '')?.parent ?? '')
  return parent ? [...listGroups(parent.code), parent] : []
}

/** Where a code stands today says nothing about a case from an earlier meaning. */
function listGroupsOfCase({ category, meaning }: ExportedCase): CategoryView[] {
  const present = categoriesByCode.value.get(category ?? '')?.traits?.meaning
  return meaning && present && meaning !== present ? [] : listGroups(category)
}

const COLUMNS: [name: keyof typeof t.columns, width: number, cell: (row: ExportedCase) => Cell][] = [
  ['number', 25, row => row.number],
  ['text', 50, exportableText],
  ['address', 24, row => (row.confidential ? null : row.address)],
  ['community', 16, row => nameOfCode(row.community)],
  ['grid', 18, row => nameOfCode(row.grid)],
  ['category', 16, row => categoryLabel(row)],
  ['department', 20, row => nameOfCode(row.lead)],
  ['step', 14, caseStateLabel],
  ['reported', 17, row => toDate(row.reported_at)],
  ['due', 17, row => toDate(row.due_at)],
  ['overdue', 12, row => (describeDue(row.due_at)?.isLate ? t.due.late : null)],
  ['result', 50, row => row.result],
  ['closed', 17, row => toDate(row.closed_at)],
  ['closure', 20, closureLabel],
  ['score', 8, row => row.score],
  ['categoryCode', 12, row => row.category],
  ['firstLevel', 16, row => nameOf(listGroupsOfCase(row)[0])],
  ['secondLevel', 16, row => nameOf(listGroupsOfCase(row)[1])],
  ['departmentNumber', 14, row => departments.value.find(each => each.code === row.lead)?.number],
  ['communityNumber', 14, row => communities.value.find(each => each.code === row.community)?.number],
  ['gridNumber', 16, row => placeNumbers.value.get(row.grid)],
]

async function fetchCaseIds(filters: TableFilters): Promise<string[]> {
  const { case_ids: ids, complete } = await api.post('/cases/table/ids', toRequestBody(filters))
  if (!complete) throw new Error(t.tooMany(ids.length))
  return ids
}

/** Fetch a batch of rows, with retries so that one failure does not end a long export. */
export async function fetchExportRows(ids: string[], triesLeft = TRIES): Promise<ExportedCase[]> {
  try {
    return (await api.post('/cases/table/rows', { case_ids: ids })).items
  } catch (error) {
    const problem = error instanceof Problem ? error : null
    const isPermanent = problem && problem.status < 500 && problem.status !== 429
    if (triesLeft <= 1 || isPermanent) throw error
    await sleep(1000 * (problem?.retryAfterS ?? RETRY_DELAY_S))
    return fetchExportRows(ids, triesLeft - 1)
  }
}

/**
 * Save a view, or some of its cases, as an .xlsx file; return how many rows it has, or null if it was stopped.
 * The file is made on this device, so that no server keeps a copy of it. Throws: Problem, Unreachable, Error.
 */
export async function exportCases(
  source: TableFilters | string[],
  onProgress: (done: number, all: number) => void,
  signal: AbortSignal,
): Promise<number | null> {
  const [ids] = await Promise.all([Array.isArray(source) ? source : fetchCaseIds(source), readNames(/* force */ true)])
  const workbook = new Workbook(COLUMNS.map(([name, width]) => ({ name: t.columns[name], width })))
  let written = 0
  for (let done = 0; done < ids.length && !signal.aborted; done += BATCH_SIZE) {
    onProgress(done, ids.length)
    const rows = await fetchExportRows(ids.slice(done, done + BATCH_SIZE))
    workbook.add(rows.map(row => COLUMNS.map(([, , cell]) => cell(row))))
    written += rows.length
  }
  if (signal.aborted) return null
  onProgress(ids.length, ids.length)
  save(await workbook.finish(), `${t.title}-${localDay()}.xlsx`)
  return written
}
