import { addDays } from '../../time/calendar'
import { save } from '../../api/client'
import type { GroupWork, PeriodReview, Share, Workload } from '../../api/types'
import { nameOfCode, readNames } from '../../district/names'
import { rateOf } from '../../words/rate'
import { Workbook, type Cell } from '../cases/workbook/workbook'
import { groupOf, RATES } from './changes'
import { type Days } from './period'
import { countsOf, type Reviews } from './review'
import { t } from './words'

interface Group {
  scope: string
  group: string
}
type Column = [heading: string, cell: (of: Group) => Cell]

const DISTRICT: Group = { scope: 'district', group: '*' }
/** Room for a filter's button, in Latin letters. */
const MARGIN = 4

const datesOf = ({ since, until }: Days): string => `${since}–${addDays(until, -1)}`
const inPeriod = (figure: string, at: number): string => (at ? t.inPeriod(figure, t.periods[at]!) : figure)
const percentOf = (share: Share | null | undefined): Cell =>
  share?.denominator ? rateOf(share.numerator, share.denominator) : undefined
/** Categories have no workload. */
const workIn = ({ communities, departments }: Workload, scope: string): GroupWork[] | undefined =>
  ({ district: communities, community: communities, department: departments })[scope]
/** A Chinese character is as wide as two Latin letters. */
const widthOf = (cell: Cell): number => String(cell ?? '').replace(/[^ -~]/g, '  ').length

function reportColumns(periods: PeriodReview[]): Column[] {
  const count = (at: number, of: Group) => groupOf(periods[at]!, of).reported
  return [
    ...periods.map(
      (each, at): Column => [`${inPeriod(t.figures.reported!, at)} ${datesOf(each)}`, of => count(at, of)],
    ),
    [t.change, of => count(0, of) - count(1, of)],
  ]
}

function workColumns(work: readonly Workload[], isPast: boolean): Column[] {
  const counts = [
    ['reported', t.reported, t.reported],
    ['closed', t.closed, t.closed],
    ['open', t.openNow, t.openThen],
    ['late', t.lateNow, t.lateThen],
  ] as const
  return counts.flatMap(([count, now, then]) =>
    work.map(
      (period, at): Column => [
        inPeriod(isPast || at ? then : now, at),
        of =>
          workIn(period, of.scope)
            ?.filter(each => of === DISTRICT || each.group === of.group)
            .reduce((sum, each) => sum + each[count], 0),
      ],
    ),
  )
}

const rateColumns = (periods: PeriodReview[]): Column[] =>
  RATES.flatMap((rate): Column[] => [
    [t.inCases(t.figures[rate]!), of => countsOf(groupOf(periods[0]!, of)[rate])],
    ...periods.map(
      (each, at): Column => [inPeriod(t.inPercent(t.figures[rate]!), at), of => percentOf(groupOf(each, of)[rate])],
    ),
  ])

/** Return a row for the district and for each community, department and category. A rate of no cases stays empty. */
export function reviewTable(
  periods: PeriodReview[],
  work: readonly Workload[],
  isPast: boolean,
): { headings: string[]; rows: Cell[][] } {
  const columns = [...reportColumns(periods), ...workColumns(work, isPast), ...rateColumns(periods)]
  const groups = ['community', 'department', 'category'].flatMap(scope => {
    const reviewed = periods.flatMap(each => each.groups).filter(each => each.scope === scope)
    const codes = [...reviewed, ...work.flatMap(each => workIn(each, scope) ?? [])].map(each => each.group)
    return [...new Set(codes)].sort().map(group => ({ scope, group }))
  })
  return {
    headings: [...t.headings, ...columns.map(([heading]) => heading)],
    rows: [DISTRICT, ...groups].map(of => [
      ...(of === DISTRICT ? [t.district, t.district] : [t.scopes[of.scope], nameOfCode(of.group)]),
      ...columns.map(([, cell]) => cell(of)),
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
    headings.map((name, at) => ({
      name,
      width: MARGIN + Math.max(widthOf(name), ...rows.map(row => widthOf(row[at]))),
    })),
  )
  workbook.add(rows)
  save(await workbook.finish(), `${title}-${datesOf(shown)}.xlsx`)
}
