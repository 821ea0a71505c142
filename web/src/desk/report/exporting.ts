import { save } from '../../api/client'
import type { PeriodReview, Share, Workload } from '../../api/types'
import { rateOf } from '../../words/rate'
import { Workbook, type Cell } from '../cases/workbook/workbook'
import { nameOfCode, readNames } from '../queue/names'
import { groupOf, RATES, SCOPES } from './changes'
import { plus, type Days } from './period'
import type { Reviews } from './review'
import { t } from './words'

const WIDTH = 32
const datesOf = ({ since, until }: Days): string => `${since}–${plus(until, -1)}`
const headOf = (scope: string, group: string): Cell[] =>
  scope === 'district' ? [t.district, t.district] : [t.scopes[scope], nameOfCode(group)]
const partsOf = (share: Share | null | undefined): Cell[] =>
  share?.denominator ? [rateOf(share.numerator, share.denominator), share.numerator, share.denominator] : []

/** Return the totals of the district, each community and each department, with a column for each period. */
export function totalRows(periods: readonly Workload[], isPast: boolean): Cell[][] {
  const counts = [
    ['reported', t.reported],
    ['closed', t.closed],
    ['open', isPast ? t.openThen : t.openNow],
    ['late', isPast ? t.lateThen : t.lateNow],
  ] as const
  return ['district', 'community', 'department'].flatMap(scope => {
    const lists = periods.map(each => (scope === 'department' ? each.departments : each.communities))
    const groups = scope === 'district' ? ['*'] : [...new Set(lists.flat().map(each => each.group))]
    return groups.flatMap(group => {
      const own = lists.map(list => list.filter(each => group === '*' || each.group === group))
      return counts.map(([count, name]) => [
        ...headOf(scope, group),
        name,
        ...own.map(list => list.reduce((sum, each) => sum + each[count], 0)),
      ])
    })
  })
}

/** Return every figure of every group, with a column for each period. A rate of no cases stays empty. */
export function comparedRows(periods: PeriodReview[]): Cell[][] {
  const all = periods.flatMap(each => each.groups)
  return ['district', ...SCOPES].flatMap(scope =>
    [...new Set(all.filter(each => each.scope === scope).map(each => each.group))].flatMap(group => {
      const found = periods.map(each => (each.groups.length ? groupOf(each, { scope, group }) : null))
      const rates = RATES.filter(rate => rate !== 'returns' || scope === 'department').flatMap(rate =>
        t.shareParts.map((part, at) => [t.figures[rate]! + part, ...found.map(each => partsOf(each?.[rate])[at])]),
      )
      return [[t.figures.reported, ...found.map(each => each?.reported)], ...rates].map(row => [
        ...headOf(scope, group),
        ...row,
      ])
    }),
  )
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
  const names = [...t.headings, ...periods.map((each, at) => `${t.periods[at]} ${datesOf(each)}`)]
  const workbook = new Workbook(names.map(name => ({ name, width: WIDTH })))
  workbook.add([...totalRows(work, isPast), ...comparedRows(periods)])
  save(await workbook.finish(), `${title}-${datesOf(shown)}.xlsx`)
}
