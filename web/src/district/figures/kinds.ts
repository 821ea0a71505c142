/**
 * A number of cases. These count the cases reported in a period, and are known by their results so far:
 * - `reported`: `reported` of `GET /figures/bulletin`, and of the overview's `days` and `months`;
 * - `ordinary`: the denominator of `reporting`; the public site's headline;
 * - `headline`: the denominator of `completion`;
 * - `households`: `households` of `GET /figures/bulletin`.
 *
 * These count what happened in a period, in `GET /figures/workload`:
 * - `received`: its `reported`, which includes merged and cancelled reports;
 * - `closed`: its `closed`, whenever they were reported.
 *
 * `open`, `late` and `today` count one moment: the overview's or the workload's fields of these names.
 */
export type CountName =
  'reported' | 'ordinary' | 'headline' | 'households' | 'received' | 'closed' | 'open' | 'late' | 'today'

/** A rate of the cases reported in a period, by its name in `GET /figures`. */
export type RateName = 'completion' | 'on_time' | 'overall_satisfaction' | 'resolution' | 'response' | 'rework'

export type FigureName = CountName | RateName
