<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useAction } from '../../api/action'
import { useQuery } from '../../api/query'
import { url } from '../../api/routes'
import type { LateCase, OrderView } from '../../api/types'
import { describeCounts, figureWords, formatCount, formatRate } from '../../district/figures'
import { Letterhead } from '../../district/lazyLetterhead'
import { nameOfPlace, tierOf } from '../../district/figures/rows'
import { categoryLabel, nameOfCode, readNames, streetOf } from '../../district/names'
import { inOneLanguage } from '../../district/title'
import { canPrint, canDownload } from '../../lib/capabilities'
import PrintButton from '../../print/PrintButton.vue'
import { mountedSheetId } from '../../print/sheet'
import { hasRole } from '../../session/session'
import { addDays, localDay } from '../../time/calendar'
import { now } from '../../time/clock'
import { formatDuration, formatDateTime, formatDateRange } from '../../time/format'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import PageLayout from '../../ui/layout/PageLayout.vue'
import Listing from '../../ui/Listing.vue'
import { usePageClass } from '../../ui/pageClass'
import { caseTableUrl, type TableFilters } from '../cases/address'
import Frame from '../Frame.vue'
import { DISTRICT, groupFigures } from './changes'
import DepartmentSheets from './DepartmentSheets.vue'
import IncidentTable from './IncidentTable.vue'
import NotableChanges from './NotableChanges.vue'
import { comparisonRanges, parsePeriod } from './period'
import PeriodComparison from './PeriodComparison.vue'
import PeriodPicker from './PeriodPicker.vue'
import { sumWork } from './rest'
import Results from './Results.vue'
import { formatPeriod, readReview, readWorkload } from './review'
import WayTable from './WayTable.vue'
import { t } from './words'
import WorkloadTable from './WorkloadTable.vue'

// 周报和月报: the printable report of a period, compared with the previous period and the previous year.

const MAX_OVERDUE_SHOWN = 15
const MAX_OVERDUE_FETCHED = 100
const HALF_YEAR_RATES = ['completion', 'on_time', 'overall_satisfaction', 'resolution', 'response', 'rework'] as const

const today = localDay()
const selectedPeriod = ref(parsePeriod(location.hash, today))
watch(selectedPeriod, period => history.replaceState(history.state, '', `#${new URLSearchParams({ ...period })}`))
const ranges = computed(() => comparisonRanges(selectedPeriod.value, today))
const period = computed(() => ranges.value.shown)

const shownQuery = readReview(() => period.value)
const beforeQuery = readReview(() => ranges.value.before)
const lastYearQuery = readReview(() => ranges.value.lastYear)
const reviews = computed(
  () =>
    shownQuery.data.value && {
      shown: shownQuery.data.value,
      before: beforeQuery.data.value,
      lastYear: lastYearQuery.data.value,
    },
)
const failedQueries = computed(() => [shownQuery, beforeQuery, lastYearQuery].filter(({ error }) => error.value))
const workloadQuery = readWorkload(() => period.value)
const previousWorkload = readWorkload(() => ranges.value.before, { canWait: true }).data
const isPast = computed(() => period.value.until <= today)
const loadedFigures = useQuery(() => (isPast.value ? url('/figures', { until: period.value.until }) : '/figures'), {
  canWait: true,
}).data
const figures = computed(() => {
  const loaded = loadedFigures.value
  // A current period ends on the server's date, which is later than `today` if the page was left open overnight.
  const matchesPeriod = loaded && (isPast.value ? loaded.until === period.value.until : loaded.until > today)
  return matchesPeriod ? loaded : null
})
const overdueOrders = useQuery(() => url('/orders', { overdue: true, order: 'due', limit: MAX_OVERDUE_FETCHED }), {
  canWait: true,
}).data
void readNames()

const workload = workloadQuery.data
const casesUrl = (count: TableFilters['work']): string => caseTableUrl({ ...period.value, work: count })
const districtTotals = computed(() => sumWork(workload.value?.communities ?? []))
/** None in a district without streets. */
const streetTotals = computed(() => {
  const rows = workload.value?.communities ?? []
  const groups = [...new Set(rows.map(({ group }) => streetOf(group) || group))]
  if (!groups.some(group => tierOf(group) === 'street')) return []
  return groups.map(group => ({
    group,
    ...sumWork(rows.filter(each => (streetOf(each.group) || each.group) === group)),
  }))
})
/** The reports that were received and are not valid. */
const mergedOrCancelled = computed(
  () =>
    reviews.value && Math.max(0, districtTotals.value.reported - groupFigures(reviews.value.shown, DISTRICT).reported),
)

const rates = computed(() =>
  HALF_YEAR_RATES.flatMap(name => {
    const counts = figures.value?.groups[0]?.figures.find(({ figure }) => figure === name)
    return counts?.denominator ? [{ name, counts }] : []
  }),
)

/** The cases that were overdue at the end of a past period, or else the orders that are overdue now. */
const overdueCases = computed<(LateCase | OrderView)[] | undefined>(
  () => workload.value?.late_cases ?? overdueOrders.value?.items,
)
const longestOverdue = computed(() =>
  (overdueCases.value ?? [])
    .filter(({ due_at: due }) => due)
    .sort((a, b) => Date.parse(a.due_at!) - Date.parse(b.due_at!))
    .slice(0, MAX_OVERDUE_SHOWN),
)
const overdueCountLabel = computed(
  () => `${overdueCases.value?.length ?? 0}${overdueCases.value?.length === MAX_OVERDUE_FETCHED ? '+' : ''}`,
)
/** The report is printed and passed around, so it gives a private matter by its number. */
function caseTitle(each: LateCase | OrderView): string {
  if (!('order_id' in each)) return each.category ? categoryLabel(each, each.due_at) : t.privateMatter
  return each.is_private ? t.privateMatter : inOneLanguage(each.excerpt ?? '') || categoryLabel(each, each.due_at)
}
function formatDelay(due: string) {
  const measuredAt = workload.value?.late_cases ? Date.parse(workload.value.at) : now()
  return formatDuration(measuredAt - Date.parse(due))
}

const overdueElsewhere = computed(() => {
  const listed = overdueCases.value?.length
  const isComplete = listed !== undefined && listed < MAX_OVERDUE_FETCHED
  return districtTotals.value.late - (isComplete ? listed : sumWork(workload.value?.departments ?? []).late)
})

const exporting = useAction()
const isExportReady = computed(
  () => workload.value && previousWorkload.value && reviews.value?.before && reviews.value.lastYear,
)
async function exportWorkbook() {
  // Read these first: the period may change while the exporter loads.
  const args = [
    reviews.value!,
    [workload.value!, previousWorkload.value!],
    isPast.value,
    t.titles[selectedPeriod.value.unit],
  ] as const
  const { exportReview } = await import('./exporting')
  await exportReview(...args)
}

/** Remove department sheets left from an earlier print, which would be printed instead of the report. */
function unmountSheets() {
  mountedSheetId.value = null
}

usePageClass('has-report')
</script>

<template>
  <Frame :title="t.title">
    <PageLayout class="report">
      <header>
        <div>
          <Letterhead print-only />
          <p class="soft">{{ t.titles[selectedPeriod.unit] }}</p>
          <h2>{{ formatPeriod(period) }}</h2>
        </div>
        <div class="ways unprinted">
          <PeriodPicker v-model="selectedPeriod" :today="today" />
          <DepartmentSheets
            v-if="canPrint && reviews?.before && reviews.lastYear"
            :reviews="reviews"
            :is-month="selectedPeriod.unit === 'month'"
          />
          <button
            v-if="canDownload"
            type="button"
            class="button"
            :disabled="exporting.busy || !isExportReady"
            @click="exporting.run(exportWorkbook)"
          >
            {{ t.export }}
          </button>
          <p v-else class="soft">{{ t.exportInBrowser }}</p>
          <PrintButton class="main" :prepare="unmountSheets">{{ t.print }}</PrintButton>
        </div>
      </header>
      <ErrorMessage :error="exporting.error" />
      <Listing v-if="failedQueries[0]" :query="failedQueries[0]" :empty="false" empty-text="" />
      <Results v-if="reviews" :reviews="reviews" />
      <NotableChanges
        v-if="reviews?.before"
        :shown="reviews.shown"
        :before="reviews.before"
        :last-year="reviews.lastYear"
      />
      <IncidentTable v-if="hasRole('dispatcher') || hasRole('inspector')" :period="period" />
      <Listing :query="workloadQuery" :empty="false" empty-text="">
        <template v-if="workload">
          <dl class="report-numbers">
            <div>
              <dt>{{ figureWords.names.received }}</dt>
              <dd>
                <a class="figure-link" :href="casesUrl('reported')">{{ formatCount(districtTotals.reported) }}</a>
              </dd>
              <dd v-if="mergedOrCancelled" class="soft">{{ t.withMerged(mergedOrCancelled) }}</dd>
            </div>
            <div>
              <dt>{{ figureWords.names.closed }}</dt>
              <dd>
                <a class="figure-link" :href="casesUrl('closed')">{{ formatCount(districtTotals.closed) }}</a>
              </dd>
              <dd class="soft">{{ t.withEarlier }}</dd>
              <dd v-if="previousWorkload" class="soft">
                {{ t.before(formatCount(sumWork(previousWorkload.communities).closed)) }}
              </dd>
            </div>
            <div>
              <dt>{{ isPast ? t.openThen : t.openNow }}</dt>
              <dd>
                <a class="figure-link" :href="casesUrl('open')">{{ formatCount(districtTotals.open) }}</a>
              </dd>
            </div>
            <div>
              <dt>{{ isPast ? t.lateThen : t.lateNow }}</dt>
              <dd :class="{ by: districtTotals.late }">
                <a class="figure-link" :href="casesUrl('late')">{{ formatCount(districtTotals.late) }}</a>
              </dd>
            </div>
          </dl>
          <div class="groups">
            <WorkloadTable
              :title="t.communities"
              :groups="workload.communities"
              by="community"
              :period="period"
              :total="districtTotals"
            />
            <div>
              <WorkloadTable
                :title="t.departments"
                :groups="workload.departments"
                by="lead"
                :period="period"
                :total="districtTotals"
              />
              <p class="soft report-note">{{ t.departmentsHow }} {{ t.openHow }} {{ isPast ? t.pastHow : '' }}</p>
            </div>
            <WorkloadTable
              v-if="streetTotals.length"
              :title="t.streets"
              :groups="streetTotals"
              by="street"
              :period="period"
              :total="districtTotals"
            />
            <WayTable v-if="reviews?.shown.ways?.length" :ways="reviews.shown.ways" />
          </div>
          <section>
            <h3>
              {{ t.longest }}
              <span v-if="longestOverdue.length" class="soft">
                {{ t.longestOf(longestOverdue.length, overdueCountLabel) }}
              </span>
            </h3>
            <p class="soft">{{ t.longestHow }}</p>
            <p v-if="overdueCases && !longestOverdue.length" class="soft">{{ t.nothingLate }}</p>
            <table v-else class="table">
              <thead>
                <tr>
                  <th scope="col">{{ t.by }}</th>
                  <th scope="col">{{ t.matter }}</th>
                  <th scope="col">{{ t.place }}</th>
                  <th scope="col">{{ t.department }}</th>
                </tr>
              </thead>
              <tbody>
                <tr v-for="overdue in longestOverdue" :key="overdue.case_id">
                  <td class="by">{{ formatDelay(overdue.due_at!) }}</td>
                  <td>
                    <a :href="`/cases/${overdue.case_id}`">{{ caseTitle(overdue) }}</a>
                    <span class="soft number">{{ overdue.number }}</span>
                  </td>
                  <td>{{ nameOfPlace(overdue.community) }}</td>
                  <td>{{ nameOfCode(overdue.department) }}</td>
                </tr>
              </tbody>
            </table>
            <p v-if="overdueElsewhere > 0">
              <a :href="casesUrl('late')">{{ t.lateElsewhere(overdueElsewhere) }}</a>
            </p>
          </section>
          <PeriodComparison v-if="reviews" :reviews="reviews" />
          <section v-if="figures">
            <h3>{{ isPast ? t.ratesThen : t.rates }}</h3>
            <p class="soft">{{ t.ratesHow(formatDateRange(figures.since, addDays(figures.until, -1))) }}</p>
            <dl class="report-numbers small">
              <div v-for="rate in rates" :key="rate.name">
                <dt>{{ figureWords.names[rate.name] }}</dt>
                <dd>
                  <a
                    class="figure-link"
                    :href="caseTableUrl({ figure: rate.name, since: figures.since, until: figures.until })"
                  >
                    {{ formatRate(rate.counts) }}
                  </a>
                </dd>
                <dd class="soft">{{ describeCounts(rate.name, rate.counts) }}</dd>
              </div>
            </dl>
          </section>
          <p v-if="isPast && reviews" class="soft">
            {{ t.asOfPast(formatDateTime(workload.at), formatDateTime(reviews.shown.at)) }}
          </p>
          <p v-else class="soft">{{ t.asOf(formatDateTime(workload.at)) }}</p>
        </template>
      </Listing>
    </PageLayout>
  </Frame>
</template>

<style scoped>
h2 {
  font-size: var(--size-xl);
}
h3,
h3 + p {
  break-after: avoid;
}
header,
.ways {
  display: flex;
  flex-wrap: wrap;
  align-items: end;
  justify-content: space-between;
  gap: var(--gap-2);
}
h3 {
  margin: 0 0 var(--gap-2);
  font-size: var(--size-l);
}
.ways {
  align-items: center;
}
.groups {
  display: grid;
  align-items: start;
  gap: var(--gap-8);
  grid-template-columns: repeat(auto-fit, minmax(min(24rem, 100%), 1fr));
}
.by {
  color: var(--seal);
  font-weight: 600;
  white-space: nowrap;
}
.number {
  display: block;
  font-variant-numeric: tabular-nums;
}
@media print {
  .report {
    --pad: 0;
    font-size: 9.5pt;
  }
  .groups {
    grid-template-columns: 1fr 1fr;
  }
  a {
    color: inherit;
    text-decoration: none;
  }
}
</style>

<style>
.report-numbers {
  display: grid;
  gap: var(--gap-4);
  grid-template-columns: repeat(auto-fit, minmax(9rem, 1fr));
}
.report-numbers dt {
  color: var(--ink-soft);
}
.report-numbers dd:nth-of-type(1) {
  font-size: 1.75rem;
  font-weight: 650;
  line-height: 1.3;
}
.report-numbers dd {
  font-variant-numeric: tabular-nums;
}
.report-numbers.small {
  margin-top: var(--gap-3);
}
.report-numbers.small dd:nth-of-type(1) {
  font-size: var(--size-l);
}
.report-numbers dd + dd,
.report-note {
  font-size: var(--size-s);
}
.report-note {
  margin-top: var(--gap-2);
}
.table .report-total > * {
  border-top-color: var(--line);
  font-weight: 650;
}
/* A linked number keeps its colour, which marks it as overdue or unreliable. */
.figure-link {
  display: inline-block;
  min-width: 1.5rem;
  min-height: 1.5rem;
  color: inherit;
  text-decoration: none;
}
.figure-link[href]:hover {
  text-decoration: underline;
}
@media print {
  @page {
    size: A4;
    margin: 15mm;
  }
  :root {
    --ground: #fff;
  }
  .has-report .desk {
    display: block;
    height: auto;
  }
  .has-report .desk > :not(main) {
    display: none;
  }
  .has-report .desk > main {
    overflow: visible;
  }
}
</style>
