import { save } from '../../api/client'
import type { GroupWork, PeriodReview, Share, Workload } from '../../api/types'
import { figureWords, formatFraction } from '../../district/figures'
import { nameRow, splitByLevel } from '../../district/figures/rows'
import { readNames } from '../../district/names'
import { addDays } from '../../time/calendar'
import { rateOf } from '../../words/rate'
import { Workbook, type Cell } from '../cases/workbook/workbook'
import { DISTRICT, groupFigures, RATES } from './changes'
import { type DateRange } from './period'
import { REST, restOfReview, restOfWork, sumWork, type WorkCounts } from './rest'
import { type Reviews } from './review'
import { t } from './words'

interface Group {
  scope: string
  group: string
}
type Column = [heading: string, cell: (row: Group) => Cell]

/** The room for a heading's filter button, in Latin characters. */
const FILTER_BUTTON_WIDTH = 4

const formatRange = ({ since, until }: DateRange): string => `${since}–${addDays(until, -1)}`
/** Return a column heading. `index` is 0 for the shown period, 1 for the one before and 2 for a year earlier. */
const periodHeading = (figure: string, index: number): string =>
  index ? t.inPeriod(figure, t.periods[index]!) : figure
const percentCell = (share: Share | null | undefined): Cell =>
  share?.denominator ? rateOf(share.numerator, share.denominator) : undefined
/** Return the workload rows that make up a scope. Categories have none. */
const workloadInScope = ({ communities, departments }: Workload, scope: string): GroupWork[] | undefined =>
  ({ district: communities, community: communities, department: departments })[scope]
/** Return a cell's width in Latin characters. A Chinese character counts as two. */
const cellWidth = (cell: Cell): number => String(cell ?? '').replace(/[^ -~]/g, '  ').length

const rowFigures = (review: PeriodReview, row: Group) =>
  row.group === REST ? restOfReview(review, row.scope) : groupFigures(review, row)

function rowWork(workload: Workload, row: Group): WorkCounts | undefined {
  const groups = workloadInScope(workload, row.scope)
  if (!groups) return undefined
  if (row.group === REST) return restOfWork(sumWork(workload.communities), groups) ?? sumWork([])
  return sumWork(groups.filter(each => row === DISTRICT || each.group === row.group))
}

function rowNames(row: Group): Cell[] {
  if (row === DISTRICT) return [figureWords.district, figureWords.district]
  const restName = figureWords.rest[row.scope as keyof typeof figureWords.rest]
  return [t.scopes[row.scope], row.group === REST ? restName : nameRow(row.group, row.scope)]
}

function reportedCountColumns(periods: PeriodReview[]): Column[] {
  const count = (index: number, row: Group) => rowFigures(periods[index]!, row).reported
  return [
    ...periods.map((each, index): Column => [
      `${periodHeading(figureWords.names.reported, index)} ${formatRange(each)}`,
      row => count(index, row),
    ]),
    [t.change, row => count(0, row) - count(1, row)],
  ]
}

function workloadColumns(work: readonly Workload[], isPast: boolean): Column[] {
  const counts = [
    ['reported', figureWords.names.received, figureWords.names.received],
    ['closed', figureWords.names.closed, figureWords.names.closed],
    ['open', t.openNow, t.openThen],
    ['late', t.lateNow, t.lateThen],
  ] as const
  return counts.flatMap(([count, currentLabel, pastLabel]) =>
    work.map((period, index): Column => [
      periodHeading(isPast || index > 0 ? pastLabel : currentLabel, index),
      row => rowWork(period, row)?.[count],
    ]),
  )
}

const rateColumns = (periods: PeriodReview[]): Column[] =>
  RATES.flatMap((rate): Column[] => [
    [t.inCases(figureWords.names[rate]), row => formatFraction(rowFigures(periods[0]!, row)[rate])],
    ...periods.map((each, index): Column => [
      periodHeading(t.inPercent(figureWords.names[rate]), index),
      row => percentCell(rowFigures(each, row)[rate]),
    ]),
  ])

const householdColumns = (periods: PeriodReview[]): Column[] =>
  periods.map((each, index) => [
    periodHeading(figureWords.names.households, index),
    row => (row.group === REST ? undefined : (groupFigures(each, row).households ?? 0)),
  ])

/** Return why the rows do not add up to the district's, or what the rest of a scope is. */
function explainRow(row: Group): Cell {
  if (row === DISTRICT) return `${t.householdsOverlap} ${t.countedTwice}`
  if (row.group !== REST) return undefined
  return row.scope === 'department' ? `${t.restHow.department} ${t.openHow}` : t.restHow[row.scope]
}

/** Return a row for the district and each community, department and category, and their rests. Rates of no cases are empty. */
export function reviewTable(
  periods: PeriodReview[],
  work: readonly Workload[],
  isPast: boolean,
): { headings: string[]; rows: Cell[][] } {
  const columns = [
    ...reportedCountColumns(periods),
    ...workloadColumns(work, isPast),
    ...rateColumns(periods),
    ...householdColumns(periods),
  ]
  const groups = ['community', 'department', 'category'].flatMap(scope => {
    const reviewed = periods.flatMap(each => each.groups).filter(each => each.scope === scope)
    const codes = [...reviewed, ...work.flatMap(each => workloadInScope(each, scope) ?? [])].map(each => each.group)
    const rest = { scope, group: REST }
    const hasRest =
      periods.some(each => rowFigures(each, rest).reported) ||
      work.some(each => Object.values(rowWork(each, rest) ?? {}).some(Boolean))
    const rows = [...new Set(codes)].sort().map(group => ({ scope, group }))
    return [...splitByLevel(rows, scope).flat(), ...(hasRest ? [rest] : [])]
  })
  return {
    headings: [...t.headings, ...columns.map(([heading]) => heading), t.note],
    rows: [DISTRICT, ...groups].map(row => [
      ...rowNames(row),
      ...columns.map(([, cell]) => cell(row)),
      explainRow(row),
    ]),
  }
}

/** Save a period's totals and comparisons as an .xlsx file. */
export async function exportReview(
  { shown, before, lastYear }: Reviews,
  work: readonly Workload[],
  isPast: boolean,
  title: string,
): Promise<void> {
  await readNames()
  const periods = [shown, before, lastYear].flatMap(each => each ?? [])
  const { headings, rows } = reviewTable(periods, work, isPast)
  const workbook = new Workbook(
    headings.map((name, index) => ({
      name,
      width: FILTER_BUTTON_WIDTH + Math.max(cellWidth(name), ...rows.map(row => cellWidth(row[index]))),
    })),
  )
  workbook.add(rows)
  save(await workbook.finish(), `${title}-${formatRange(shown)}.xlsx`)
}
