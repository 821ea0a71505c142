import { expect, test } from 'vitest'
import type { PeriodReview, ReviewedGroup, Workload } from '../src/api/types'
import { notableChanges } from '../src/desk/report/changes'
import { reviewTable } from '../src/desk/report/exporting'
import { periodContaining, adjacentPeriod, comparisonRanges, parsePeriod } from '../src/desk/report/period'

const share = (numerator: number, denominator: number) => ({ numerator, denominator })
const review = (...groups: Partial<ReviewedGroup>[]): PeriodReview => ({
  since: '',
  until: '',
  at: '',
  groups: groups.map(each => ({
    scope: 'department',
    group: 'CGJ',
    reported: 0,
    on_time: share(0, 0),
    rework: share(0, 0),
    satisfaction: share(0, 0),
    overall_satisfaction: share(0, 0),
    ...each,
  })),
})

test('one case for many households is a notable change', () => {
  const changes = notableChanges(review({ reported: 1, households: 98 }), review({ reported: 1, households: 1 }))
  expect(changes).toMatchObject([{ measure: 'reported', rose: true }])
})

test('on a Monday the meeting opens with the week that is over', () => {
  expect(parsePeriod('', '2026-12-28')).toEqual({ unit: 'week', since: '2026-12-21', until: '2026-12-28' })
  expect(parsePeriod('', '2026-12-29').since).toBe('2026-12-28')
})

test.each(['unit=days&since=2026-13-01&until=2026-14-01', 'unit=month&since=2027-01-01&until=2027-02-01', 'unit=x'])(
  'an address with %s opens the usual week',
  fragment => expect(parsePeriod(`#${fragment}`, '2026-12-28').since).toBe('2026-12-21'),
)

test('a running month ends today and is compared with as many days', () => {
  expect(comparisonRanges(periodContaining('month', '2028-03-10'), '2028-03-10')).toEqual({
    shown: { since: '2028-03-01', until: '2028-03-11' },
    before: { since: '2028-02-01', until: '2028-02-11' },
    lastYear: { since: '2027-03-01', until: '2027-03-11' },
  })
  expect(comparisonRanges(periodContaining('month', '2028-03-30'), '2028-03-30').before.until).toBe('2028-03-01')
})

test('a month that is over is compared with whole months, and a week with the same weekdays', () => {
  const { before, lastYear } = comparisonRanges(periodContaining('month', '2028-02-29'), '2028-06-01')
  expect([before.until, lastYear.since, lastYear.until]).toEqual(['2028-02-01', '2027-02-01', '2027-03-01'])
  expect(comparisonRanges(periodContaining('week', '2026-12-23'), '2027-01-01').lastYear.since).toBe('2025-12-22')
  expect(adjacentPeriod(periodContaining('quarter', '2027-03-31'), -1)).toMatchObject({
    since: '2026-10-01',
    until: '2027-01-01',
  })
})

test('the largest change comes first, and chance is no news', () => {
  const before = review(
    { reported: 100, on_time: share(95, 100) },
    { group: 'ZJJ', reported: 1, on_time: share(3, 3) },
    { scope: 'category', group: '0202', reported: 12 },
  )
  const now = review({ reported: 104, on_time: share(60, 100) }, { group: 'ZJJ', reported: 3, on_time: share(0, 3) })
  expect(notableChanges(now, before).map(each => [each.now.group, each.measure, each.rose])).toEqual([
    ['CGJ', 'on_time', false],
    ['0202', 'reported', false],
  ])
})

const inMay = (...groups: Partial<ReviewedGroup>[]) => ({
  ...review(...groups),
  since: '2026-05-01',
  until: '2026-06-01',
})
const exported = (periods: PeriodReview[], work: Partial<Workload> = {}) => {
  const { headings, rows } = reviewTable(periods, [{ communities: [], departments: [], ...work } as Workload], false)
  return rows.map(row => Object.fromEntries(row.map((cell, at) => [headings[at], cell])))
}

test('the export has one row for a group, rounds down as the screen does, and leaves a rate of no cases empty', () => {
  const of = { scope: 'category', group: '-' }
  const rows = exported([inMay({ ...of, reported: 49, on_time: share(2, 3) }), inMay({ ...of, reported: 2 })])
  expect(rows).toMatchObject([
    { 名称: '全区合计' },
    {
      名称: '未分类',
      比上期增减: 47,
      '按期办结率（%）': 66.6,
      '按期办结率（件数）': '2/3',
      '上期按期办结率（%）': undefined,
    },
  ])
})

test('the export has a community whose cases are all older, and adds up the district', () => {
  const communities = [3, 4].map(open => ({ group: `c0${open}`, reported: 0, closed: 1, open, late: 0 }))
  expect(exported([inMay(), inMay()], { communities })).toMatchObject([
    { 现在在办: 7 },
    { 现在在办: 3 },
    { 现在在办: 4 },
    { 名称: '不计入承办单位的', 现在在办: 7 },
  ])
})

test('the export has a row for the cases that count for no community, and says why', () => {
  const district = { scope: 'district', group: '*', reported: 10, overall_satisfaction: share(5, 8) }
  const community = { scope: 'community', group: 'c02', reported: 7, overall_satisfaction: share(4, 6) }
  expect(exported([inMay(district, community), inMay()])[2]).toMatchObject({
    名称: '不计入社区的',
    比上期增减: 3,
    '满意率（件数）': '1/2',
    说明: expect.stringContaining('保密件'),
  })
})

test('recent cases that are still open are no news', () => {
  expect(notableChanges(review({ completion: share(20, 100) }), review({ completion: share(95, 100) }))).toEqual([])
})
