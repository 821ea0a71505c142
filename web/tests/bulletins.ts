import type { Bulletin, GroupVolume, Results } from '../src/api/types'

export type UnitRow = Bulletin['units']['bureaus']['rows'][number]

export const share = (numerator: number, denominator: number) => ({ numerator, denominator })

export const results = (reported: number, given: Partial<Results> = {}): Results => ({
  reported,
  response: share(0, 0),
  on_time: share(0, 0),
  resolution: share(0, 0),
  overall_satisfaction: share(0, 0),
  ...given,
})

export const volume = (code: string, reported: number, before: number, given = {}): GroupVolume => ({
  code,
  name: code,
  reported,
  reported_before: before,
  households: 0,
  households_before: 0,
  ...given,
})

export function units(bureaus: UnitRow[] = [], streets: UnitRow[] = []): Bulletin['units'] {
  const table = (rows: UnitRow[]) => ({ rows, total: results(0) })
  const groups = { bureaus: table(bureaus), streets: table(streets), villages: table([]) }
  return { ...groups, rest: results(3), total: results(130), timed_again: 0 }
}

/** Return the parts of March 2026's bulletin that screens show. */
export const bulletin = (given: object = {}) =>
  ({
    since: '2026-03-01',
    until: '2026-04-01',
    at: '2026-04-02T00:00:00Z',
    results: results(130),
    before: { since: '2026-02-01', until: '2026-03-01', results: results(100) },
    last_year: { since: '2025-03-01', until: '2025-04-01', results: results(0) },
    volume: { received: 140, merged: 7, cancelled: 3, closed: 120, open: 10, refused: 0 },
    categories: [],
    communities: [],
    estates: [],
    villages: [],
    weights: null,
    minimum_volume: 10,
    units: units(),
    overdue: { rows: [] },
    ways: [],
    frozen_at: null,
    freezes: [],
    changes: [],
    ...given,
  }) as unknown as Bulletin
