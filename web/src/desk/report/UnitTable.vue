<script setup lang="ts">
import type { Bulletin, Results } from '../../api/types'
import { figureWords, formatCount, formatRate } from '../../district/figures'
import Fold from '../../ui/Fold.vue'
import type { PartialFilters } from '../cases/address'
import CasesLink from './CasesLink.vue'
import { nameInBulletin, RATES } from './figures'
import { t } from './words'

export interface UnitLine {
  code: string
  name: string
  results: Results
  score?: string | null
  rank?: number | null
  few?: boolean
}

/** The table of units: groups of them, and then `sums`. It has ranks and scores only if there are weights. */
defineProps<{
  period: Pick<Bulletin, 'since' | 'until' | 'weights' | 'minimum_volume'>
  groups: { name: string; rows: UnitLine[] }[]
  sums?: UnitLine[]
}>()

const casesOf = ({ code }: UnitLine, filters: PartialFilters = {}): PartialFilters =>
  code === '*' ? filters : { scope: 'unit', group: code, ...filters }
</script>

<template>
  <section>
    <table class="table numeric units" :class="{ scored: period.weights }" :aria-label="t.unitTable">
      <tbody v-for="{ name, rows } in [...groups, { name: '', rows: sums ?? [] }]" :key="name" :class="{ sums: !name }">
        <tr v-if="name" class="head">
          <th scope="col">{{ name }}</th>
          <th scope="col">{{ t.led }}</th>
          <th v-for="rate in RATES" :key="rate" scope="col" class="rate">
            <span>{{ figureWords.names[rate] }}</span>
            <small>{{ period.weights ? t.points(period.weights[rate]) : '' }}</small>
          </th>
          <th v-if="period.weights" scope="col">{{ t.score }}</th>
        </tr>
        <tr v-for="row in rows" :key="row.code">
          <th scope="row">
            <span v-if="period.weights && name" class="rank">{{ row.rank ?? '—' }}</span>
            {{ name ? nameInBulletin(row) : row.name }}
          </th>
          <td>
            <CasesLink :days="period" :filters="casesOf(row)">{{ formatCount(row.results.reported) }}</CasesLink>
          </td>
          <td v-for="figure in RATES" :key="figure" class="rate">
            <CasesLink :days="period" :filters="casesOf(row, { figure })">
              {{ formatRate(row.results[figure]) }}
            </CasesLink>
            <small>
              <template v-if="row.results[figure].denominator">
                <CasesLink :days="period" :filters="casesOf(row, { figure, counts: true })">
                  {{ row.results[figure].numerator }}
                </CasesLink>
                <span>/</span>
                <CasesLink :days="period" :filters="casesOf(row, { figure })">
                  {{ row.results[figure].denominator }}
                </CasesLink>
              </template>
            </small>
          </td>
          <td v-if="period.weights">
            <strong v-if="row.score">{{ row.score }}</strong>
            <small v-else-if="row.few">{{ t.few(period.minimum_volume) }}</small>
          </td>
        </tr>
      </tbody>
    </table>
    <slot />
    <Fold :label="t.howCounted">
      <p>{{ t.unitsHow }}</p>
      <p v-for="rate in RATES" :key="rate">{{ t.defined(figureWords.names[rate], figureWords.definitions[rate]) }}</p>
      <p v-if="period.weights">{{ t.scoreHow(period.minimum_volume) }}</p>
    </Fold>
  </section>
</template>

<style scoped>
.units tr > * {
  vertical-align: baseline;
}
.units td {
  padding-left: var(--gap-1);
}
td {
  white-space: nowrap;
}
.head th {
  border-top: 0;
  color: var(--ink-soft);
  font-size: var(--size-s);
}
tbody + tbody .head th {
  padding-top: var(--gap-4);
}
.head th:first-child,
.sums tr:last-child > * {
  color: inherit;
  font-size: inherit;
  font-weight: 650;
}
.sums tr:first-child > * {
  border-top-color: var(--line);
}
.rank {
  display: inline-block;
  min-width: 1.25rem;
}
small {
  color: var(--ink-soft);
  font-size: var(--size-s);
  font-weight: 400;
}
.rate small {
  display: inline-block;
  min-width: 4.25rem;
  padding-left: var(--gap-1);
  text-align: left;
}
.rate small a:first-child {
  text-align: right;
}
/* The counts go below their rate where the two have no room side by side. */
@media (max-width: 84rem) {
  .rate small {
    display: block;
    min-width: 0;
    padding: 0;
    text-align: right;
  }
  .rate small a:last-child {
    text-align: left;
  }
}
/* On a phone a unit's name has a line of its own. */
@media (max-width: 40rem) {
  tr {
    display: grid;
    border-top: 1px solid var(--hair);
    grid-template-columns: minmax(0, 3fr) repeat(4, minmax(0, 5fr));
  }
  .scored tr {
    grid-template-columns: minmax(0, 3fr) repeat(4, minmax(0, 5fr)) minmax(0, 4fr);
  }
  .units tr > * {
    padding: 0;
    border: 0;
    font-size: var(--size-s);
    overflow-wrap: anywhere;
  }
  .units tr > :first-child {
    padding-top: var(--gap-2);
    font-size: inherit;
    grid-column: 1 / -1;
  }
  .scored td:last-child {
    white-space: normal;
  }
}
</style>
