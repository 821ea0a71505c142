import { computed } from 'vue'
import { useQuery } from '../../api/query'
import { url } from '../../api/routes'
import type { Figures, Workload } from '../../api/types'
import {
  describeCounts,
  describeUnfinished,
  figureWords,
  formatCount,
  formatRate,
  isComparable,
  MAIN_RATES,
  type Counts,
} from '../../district/figures'
import { rateOf } from '../../words/rate'
import { caseTableUrl } from '../cases/address'
import { DISTRICT, MIN_CASES } from '../report/changes'
import type { DateRange } from '../report/period'
import { readWorkload } from '../report/figures'
import { ownArea } from './area'
import { reloadOnChange } from './following'
import { figureCasesUrl } from './links'
import type { Ranges } from './periods'
import { t } from './words'

type Rate = (typeof MAIN_RATES)[number] | 'resolution'

/** One result as its tile shows it. `trend` is 1 for a rise, which is good for every result, and -1 for a fall. */
export interface Result {
  figure: Rate | 'closed'
  value: string
  unit: string
  counts: string
  before: string
  change: string
  trend: number
  href: string
}

export function compareRates(figure: Rate, now?: Counts, before?: Counts): Pick<Result, 'change' | 'trend'> {
  if (!isComparable(figure)) return { change: describeUnfinished(now), trend: 0 }
  if (!now?.denominator || !before?.denominator) return { change: '', trend: 0 }
  if (Math.min(now.denominator, before.denominator) < MIN_CASES) return { change: t.tooFewToCompare, trend: 0 }
  const points = rateOf(now.numerator, now.denominator) - rateOf(before.numerator, before.denominator)
  return { change: points ? t.points(points > 0, Math.abs(points).toFixed(1)) : t.unchanged, trend: Math.sign(points) }
}

function describeRate(figure: Rate, days: DateRange, figures: (Figures | null)[]): Result {
  const area = (ownArea() ?? DISTRICT).group
  const [now, before] = figures.map(each =>
    each?.groups.find(({ group }) => group === area)?.figures.find(found => found.figure === figure),
  )
  return {
    figure,
    value: formatRate(now).replace('%', ''),
    unit: now?.denominator ? '%' : '',
    counts: figures[0] ? describeCounts(figure, now) : '',
    before: isComparable(figure) && before?.denominator ? formatRate(before) : '',
    ...compareRates(figure, now, before),
    href: figureCasesUrl({ figure, ...days }),
  }
}

function describeClosed(days: DateRange, [now, before]: (Workload | null)[]): Result {
  const sum = ({ communities }: Workload, name: 'reported' | 'closed') =>
    communities.reduce((total, each) => total + each[name], 0)
  const more = now && before ? sum(now, 'closed') - sum(before, 'closed') : null
  return {
    figure: 'closed',
    value: now ? formatCount(sum(now, 'closed')) : '—',
    unit: now ? t.caseUnit : '',
    counts: now ? t.counted(figureWords.names.received, formatCount(sum(now, 'reported'))) : '',
    before: before ? t.cases(formatCount(sum(before, 'closed'))) : '',
    change: more === null ? '' : more ? t.casesApart(more > 0, formatCount(Math.abs(more))) : t.unchanged,
    trend: Math.sign(more ?? 0),
    href: caseTableUrl({ work: 'closed', ...days }),
  }
}

/** Load the results of a period and of the previous one, from the same routes as the reports and the public site. */
export function readResults(ranges: () => Ranges, revision: () => unknown) {
  const scope = ownArea()?.scope ?? 'district'
  const figures = useQuery(() => url('/figures', { scope, ...ranges().shown }), { skipRefreshAll: true })
  const earlierFigures = useQuery(() => url('/figures', { scope, ...ranges().before }))
  // Only the district may read the workload.
  const workloads =
    scope === 'district' ? [readWorkload(() => ranges().shown), readWorkload(() => ranges().before)] : []
  const following = [figures, ...workloads.slice(0, 1)]
  reloadOnChange(revision, () => Promise.all(following.map(({ refresh }) => refresh())))

  const results = computed(() => {
    const { shown, before } = ranges()
    const describe = (rate: Rate) =>
      describeRate(rate, shown, [onlyIfFor(shown, figures.data.value), onlyIfFor(before, earlierFigures.data.value)])
    if (!workloads.length) return [...MAIN_RATES.map(describe), describe('resolution')]
    return [
      describeClosed(
        shown,
        workloads.map(({ data }) => data.value),
      ),
      ...MAIN_RATES.map(describe),
    ]
  })
  return { results, failed: computed(() => following.find(({ error }) => error.value)) }
}

/** Return a response only if it is for these days. A query keeps its old response until the next one arrives. */
const onlyIfFor = <Value extends DateRange>(days: DateRange, loaded: Value | null): Value | null =>
  loaded?.since === days.since && loaded.until === days.until ? loaded : null
