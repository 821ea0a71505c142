<script setup lang="ts">
import { canPrint } from '../../lib/capabilities'
import { canDownload } from '../../lib/capabilities'
import { addDays } from '../../time/calendar'
import { localDay } from '../../time/calendar'
import PrintButton from '../../print/PrintButton.vue'
import { computed, ref, watch } from 'vue'
import { useAction } from '../../api/action'
import { read } from '../../api/answers'
import { url } from '../../api/routes'
import type { GroupWork, LateCase, OrderView, Workload } from '../../api/types'
import { Letterhead } from '../../district/lazyLetterhead'
import { nameOfCode, readNames, streetOf, streets } from '../../district/names'
import { inOneLanguage } from '../../district/title'
import { mounted } from '../../print/sheet'
import { now } from '../../time/clock'
import { formatDuration, formatDateTime, formatDateRange } from '../../time/format'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import Listing from '../../ui/Listing.vue'
import { usePageClass } from '../../ui/pageClass'
import { percent } from '../../words/rate'
import { tableAddress, type TableFilters } from '../cases/address'
import Views from '../cockpit/Views.vue'
import Frame from '../Frame.vue'
import Changes from './Changes.vue'
import DepartmentSheets from './DepartmentSheets.vue'
import Groups from './Groups.vue'
import { compared, periodOf } from './period'
import PeriodPicker from './PeriodPicker.vue'
import { nameOfDays, readReview, readWorkload } from './review'
import Review from './Review.vue'
import { t } from './words'

/** 周报和月报: a period for the Monday meeting, beside the one before and a year earlier; on the screen and on paper. */
const MOST_LATE = 15
const LISTED = 100

const today = localDay()
const chosen = ref(periodOf(location.hash, today))
watch(chosen, period => history.replaceState(history.state, '', `#${new URLSearchParams({ ...period })}`))
const days = computed(() => compared(chosen.value, today))
const period = computed(() => days.value.shown)

const shown = readReview(() => period.value)
const before = readReview(() => days.value.before)
const lastYear = readReview(() => days.value.lastYear)
const reviews = computed(
  () =>
    shown.answer.value && { shown: shown.answer.value, before: before.answer.value, lastYear: lastYear.answer.value },
)
const failed = computed(() => [shown, before, lastYear].filter(({ problem }) => problem.value))
const found = readWorkload(() => period.value)
const workBefore = readWorkload(() => days.value.before, { canWait: true }).answer
const isPast = computed(() => period.value.until <= today)
const lastFigures = read(() => (isPast.value ? url('/figures', { until: period.value.until }) : '/figures'), {
  canWait: true,
}).answer
const figures = computed(() => {
  const found = lastFigures.value
  // Those of a running period end on the system's today, which is later if the page has been open overnight.
  const fits = found && (isPast.value ? found.until === period.value.until : found.until > today)
  return fits ? found : null
})
const lateNow = read(() => url('/orders', { overdue: true, order: 'due', limit: LISTED }), { canWait: true }).answer
void readNames()

const work = found.answer
const casesOf = (count: TableFilters['work']): string => tableAddress({ ...period.value, work: count })
/** The numbers of the whole district, or of a street office. */
const sumOf = (of: Workload | null, street?: string): Omit<GroupWork, 'group'> => {
  const sum = { reported: 0, closed: 0, open: 0, late: 0 }
  for (const each of of?.communities ?? []) {
    if (street && streetOf(each.group) !== street) continue
    for (const name of Object.keys(sum) as (keyof typeof sum)[]) sum[name] += each[name]
  }
  return sum
}
const district = computed(() => sumOf(work.value))
const ofStreets = computed(() => streets.value.map(group => ({ group, ...sumOf(work.value, group) })))

const rates = computed(() =>
  (figures.value?.groups[0]?.figures ?? [])
    .filter(({ figure, denominator }) => t.figures[figure] && denominator)
    .map(({ figure, numerator, denominator }) => ({
      figure,
      numerator,
      denominator,
      percent: percent(numerator, denominator),
    })),
)

/** A period that is over brings its own late cases. */
const late = computed<(LateCase | OrderView)[] | undefined>(() => work.value?.late_cases ?? lateNow.value?.items)
const longest = computed(() =>
  (late.value ?? [])
    .filter(({ due_at: due }) => due)
    .sort((one, other) => Date.parse(one.due_at!) - Date.parse(other.due_at!))
    .slice(0, MOST_LATE),
)
const allLate = computed(() => `${late.value?.length ?? 0}${late.value?.length === LISTED ? '+' : ''}`)
const matterOf = (each: { excerpt?: string | null; category: string | null }) =>
  inOneLanguage(each.excerpt ?? '') || nameOfCode(each.category)
const lateBy = (due: string) =>
  formatDuration((work.value?.late_cases ? Date.parse(work.value.at) : now()) - Date.parse(due))

const lateElsewhere = computed(() =>
  (work.value?.departments ?? []).reduce((rest, each) => rest - each.late, district.value.late),
)

const exporting = useAction()
const isExportReady = computed(() => work.value && workBefore.value && reviews.value?.before && reviews.value.lastYear)
async function exportWorkbook() {
  // Read these first: the period may change while the exporter loads.
  const args = [reviews.value!, [work.value!, workBefore.value!], isPast.value, t.titles[chosen.value.unit]] as const
  const { exportReview } = await import('./exporting')
  await exportReview(...args)
}

/** Department sheets stay mounted after printing, and would be printed instead of the report. */
function unmountSheets() {
  mounted.value = null
}

usePageClass('has-report')
</script>

<template>
  <Frame :title="t.title">
    <article class="report">
      <Views />
      <header>
        <div>
          <Letterhead on-paper />
          <p class="soft">{{ t.titles[chosen.unit] }}</p>
          <h2>{{ nameOfDays(period) }}</h2>
        </div>
        <div class="ways unprinted">
          <PeriodPicker v-model="chosen" :today="today" />
          <DepartmentSheets v-if="canPrint && reviews?.before && reviews.lastYear" :reviews="reviews" :is-month="chosen.unit === 'month'" />
          <button v-if="canDownload" type="button" class="button" :disabled="exporting.busy || !isExportReady" @click="exporting.run(exportWorkbook)">{{ t.export }}</button>
          <p v-else class="soft">{{ t.exportInBrowser }}</p>
          <PrintButton class="main" :prepare="unmountSheets">{{ t.print }}</PrintButton>
        </div>
      </header>
      <ErrorMessage :error="exporting.error" />
      <Listing v-if="failed[0]" :reading="failed[0]" :empty="false" nothing="" />
      <Changes v-if="reviews?.before" :shown="reviews.shown" :before="reviews.before" :last-year="reviews.lastYear" />
      <Listing :reading="found" :empty="false" nothing="">
        <template v-if="work">
          <dl class="numbers">
            <div><dt>{{ t.reported }}</dt><dd><a :href="casesOf('reported')">{{ district.reported }}</a></dd><dd class="soft">{{ t.withMerged }}</dd></div>
            <div><dt>{{ t.closed }}</dt><dd><a :href="casesOf('closed')">{{ district.closed }}</a></dd><dd v-if="workBefore" class="soft">{{ t.before(sumOf(workBefore).closed) }}</dd></div>
            <div><dt>{{ isPast ? t.openThen : t.openNow }}</dt><dd><a :href="casesOf('open')">{{ district.open }}</a></dd></div>
            <div><dt>{{ isPast ? t.lateThen : t.lateNow }}</dt><dd :class="{ by: district.late }"><a :href="casesOf('late')">{{ district.late }}</a></dd></div>
          </dl>
          <div class="groups">
            <Groups :title="t.communities" :groups="work.communities" by="community" :period="period" />
            <div><Groups :title="t.departments" :groups="work.departments" by="lead" :period="period" /><p class="soft how">{{ t.departmentsHow }}</p></div>
            <Groups v-if="ofStreets.length" :title="t.streets" :groups="ofStreets" by="street" :period="period" />
          </div>
          <section>
            <h3>{{ t.longest }} <span v-if="longest.length" class="soft">{{ t.longestOf(longest.length, allLate) }}</span></h3>
            <p class="soft">{{ t.longestHow }}</p>
            <p v-if="late && !longest.length" class="soft">{{ t.nothingLate }}</p>
            <table v-else>
              <thead><tr><th scope="col">{{ t.by }}</th><th scope="col">{{ t.matter }}</th><th scope="col">{{ t.place }}</th><th scope="col">{{ t.department }}</th></tr></thead>
              <tbody>
                <tr v-for="each in longest" :key="each.case_id">
                  <td class="by">{{ lateBy(each.due_at!) }}</td>
                  <td><a :href="`/cases/${each.case_id}`">{{ matterOf(each) }}</a><span class="soft number">{{ each.number }}</span></td>
                  <td>{{ nameOfCode(each.community) }}</td>
                  <td>{{ nameOfCode(each.department) }}</td>
                </tr>
              </tbody>
            </table>
            <p v-if="lateElsewhere > 0"><a :href="casesOf('late')">{{ t.lateElsewhere(lateElsewhere) }}</a></p>
          </section>
          <Review v-if="reviews" :reviews="reviews" />
          <section v-if="figures">
            <h3>{{ isPast ? t.ratesThen : t.rates }}</h3>
            <p class="soft">{{ t.ratesHow(formatDateRange(figures.since, addDays(figures.until, -1))) }}</p>
            <dl class="numbers small">
              <div v-for="each in rates" :key="each.figure"><dt>{{ t.figures[each.figure] }}</dt><dd><a :href="tableAddress({ figure: each.figure, since: figures.since, until: figures.until })">{{ each.percent }}</a></dd><dd class="soft">{{ each.numerator }}/{{ each.denominator }}</dd></div>
            </dl>
          </section>
          <p class="soft">{{ t.asOf(formatDateTime(work.at)) }}</p>
        </template>
      </Listing>
    </article>
  </Frame>
</template>

<style scoped>
h3,
h3 + p {
  break-after: avoid;
}
.report {
  display: grid;
  gap: var(--gap-6);
  max-width: 72rem;
  margin: 0 auto;
  padding: var(--gap-6) var(--gap-4) var(--gap-12);
  grid-template-columns: minmax(0, 1fr);
}
header,
.ways {
  display: flex;
  flex-wrap: wrap;
  align-items: end;
  justify-content: space-between;
  gap: var(--gap-2);
}
.ways :deep(.button),
.ways :deep(.input) {
  min-height: 2.5rem;
}
h2 {
  font-size: var(--size-xl);
}
h3 {
  margin: 0 0 var(--gap-2);
  font-size: var(--size-l);
}
.numbers {
  display: grid;
  gap: var(--gap-4);
  grid-template-columns: repeat(auto-fit, minmax(8rem, 1fr));
}
.numbers dt {
  color: var(--ink-soft);
}
.numbers dd:nth-of-type(1) {
  font-size: 1.75rem;
  font-weight: 650;
  line-height: 1.3;
}
.numbers a {
  color: inherit;
  text-decoration: none;
}
.numbers a:hover {
  text-decoration: underline;
}
.numbers dd {
  font-variant-numeric: tabular-nums;
}
.small {
  margin-top: var(--gap-3);
}
.small dd:nth-of-type(1) {
  font-size: var(--size-l);
}
.groups {
  display: grid;
  align-items: start;
  gap: var(--gap-8);
  grid-template-columns: repeat(auto-fit, minmax(min(24rem, 100%), 1fr));
}
section table {
  width: 100%;
  border-collapse: collapse;
}
section th,
section td {
  padding: var(--gap-2) var(--gap-2) var(--gap-2) 0;
  border-top: 1px solid var(--line);
  text-align: left;
  vertical-align: top;
}
section thead th {
  border: 0;
  color: var(--ink-soft);
  font-size: var(--size-s);
  font-weight: 400;
}
.how {
  margin-top: var(--gap-3);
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
    max-width: none;
    padding: 0;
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
