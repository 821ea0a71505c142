<script setup lang="ts">
import { computed, ref } from 'vue'
import { read } from '../../api/answers'
import { url } from '../../api/routes'
import { now } from '../../api/time'
import type { GroupWork, LateCase, OrderView, Workload } from '../../api/types'
import { Letterhead } from '../../district/lazyLetterhead'
import Listing from '../../ui/Listing.vue'
import { usePageClass } from '../../ui/pageClass'
import { moment } from '../../words/time'
import { tableAddress, type TableFilters } from '../cases/address'
import Frame from '../Frame.vue'
import { daysOf } from '../queue/days'
import { howLong } from '../queue/due'
import { nameOfCode, readNames, streetOf, streets } from '../queue/names'
import Groups from './Groups.vue'
import { t } from './words'

/** 周报: what came in, what was closed, what is late and where; on the screen and on paper. */
const DAY_MS = 86_400_000
const WEEK_DAYS = 7
const DISTRICT_AHEAD_MS = 8 * 3_600_000
const MOST_LATE = 15
const LISTED = 100

const dayAt = (ms: number): string => new Date(ms).toISOString().slice(0, 10)
const plus = (day: string, days: number): string => dayAt(Date.parse(day) + days * DAY_MS)
const today = dayAt(now() + DISTRICT_AHEAD_MS)
/** Weeks begin on Monday; the report opens with the one that is running. */
const thisMonday = plus(today, -((new Date(today).getUTCDay() + 6) % WEEK_DAYS))

const monday = ref(thisMonday)
const periodOf = (first: string) => ({ since: first, until: plus(first, WEEK_DAYS) })
const found = read(() => url('/figures/workload', periodOf(monday.value)))
const before = read(() => url('/figures/workload', periodOf(plus(monday.value, -WEEK_DAYS))), { canWait: true }).answer
const isPast = computed(() => monday.value !== thisMonday)
const figures = read(() => (isPast.value ? url('/figures', { until: periodOf(monday.value).until }) : '/figures'), {
  canWait: true,
}).answer
const lateNow = read(() => url('/orders', { overdue: true, order: 'due', limit: LISTED }), { canWait: true }).answer
void readNames()

const work = found.answer
const period = computed(() => periodOf(monday.value))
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
const districtBefore = computed(() => sumOf(before.value))

const rates = computed(() =>
  (figures.value?.groups[0]?.figures ?? [])
    .filter(({ figure, denominator }) => t.figures[figure] && denominator)
    .map(({ figure, numerator, denominator }) => ({
      figure,
      numerator,
      denominator,
      percent: percentOf(numerator, denominator),
    })),
)
/** Rounded down, so that only all is 100%. */
const percentOf = (numerator: number, denominator: number): string =>
  `${(Math.floor((1000 * numerator) / denominator) / 10).toFixed(1)}%`

/** A week that is over brings its own late cases. */
const late = computed<(LateCase | OrderView)[] | undefined>(() => work.value?.late_cases ?? lateNow.value?.items)
const longest = computed(() =>
  (late.value ?? [])
    .filter(({ due_at: due }) => due)
    .sort((one, other) => Date.parse(one.due_at!) - Date.parse(other.due_at!))
    .slice(0, MOST_LATE),
)
const allLate = computed(() => `${late.value?.length ?? 0}${late.value?.length === LISTED ? '+' : ''}`)
const matterOf = (each: { excerpt?: string | null; category: string | null }) =>
  each.excerpt || nameOfCode(each.category)
const lateBy = (due: string) => howLong((work.value?.late_cases ? Date.parse(work.value.at) : now()) - Date.parse(due))
const print = () => window.print()

usePageClass('has-report')
</script>

<template>
  <Frame :title="t.title">
    <article class="report">
      <header>
        <div>
          <Letterhead on-paper />
          <p class="soft">{{ t.title }}</p>
          <h2>{{ daysOf(monday, plus(monday, WEEK_DAYS - 1)) }}</h2>
        </div>
        <div class="ways">
          <button type="button" class="button" @click="monday = plus(monday, -WEEK_DAYS)">{{ t.earlier }}</button>
          <button type="button" class="button" :disabled="monday === thisMonday" @click="monday = plus(monday, WEEK_DAYS)">{{ t.later }}</button>
          <button type="button" class="button main" @click="print">{{ t.print }}</button>
        </div>
      </header>
      <Listing :reading="found" :empty="false" nothing="">
        <template v-if="work">
          <dl class="numbers">
            <div><dt>{{ t.reported }}</dt><dd><a :href="casesOf('reported')">{{ district.reported }}</a></dd><dd v-if="before" class="soft">{{ t.before(districtBefore.reported) }}</dd></div>
            <div><dt>{{ t.closed }}</dt><dd><a :href="casesOf('closed')">{{ district.closed }}</a></dd><dd v-if="before" class="soft">{{ t.before(districtBefore.closed) }}</dd></div>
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
          </section>
          <section v-if="figures">
            <h3>{{ isPast ? t.ratesThen : t.rates }}</h3>
            <p class="soft">{{ t.ratesHow(daysOf(figures.since, plus(figures.until, -1))) }}</p>
            <dl class="numbers small">
              <div v-for="each in rates" :key="each.figure"><dt>{{ t.figures[each.figure] }}</dt><dd><a :href="tableAddress({ figure: each.figure, since: figures.since, until: figures.until })">{{ each.percent }}</a></dd><dd class="soft">{{ each.numerator }}/{{ each.denominator }}</dd></div>
            </dl>
          </section>
          <p class="soft">{{ t.asOf(moment(work.at)) }}</p>
        </template>
      </Listing>
    </article>
  </Frame>
</template>

<style scoped>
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
  .ways {
    display: none;
  }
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
