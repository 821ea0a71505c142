<script setup lang="ts">
import { computed, ref } from 'vue'
import { read } from '../../api/answers'
import { url } from '../../api/routes'
import { toLocalMinute } from '../../time/calendar'
import Listing from '../../ui/Listing.vue'
import { percent } from '../../words/rate'
import { ownDepartment } from './marks'
import { t } from './words'

/** A department's published figures of one month, with their counts. */
const MONTHS = 13
const [year, present] = toLocalMinute().split('-').map(Number) as [number, number]
const firstDay = (back: number) => new Date(Date.UTC(year, present - 1 - back)).toISOString().slice(0, 10)

const back = ref(0)
const found = read(() =>
  url('/figures', { scope: 'department', since: firstDay(back.value), until: firstDay(back.value - 1) }),
)
const own = computed(() => found.answer.value?.groups.find(({ group }) => group === ownDepartment())?.figures ?? [])
const rates = computed(() => Object.keys(t.rates).flatMap(name => own.value.filter(({ figure }) => figure === name)))
</script>

<template>
  <select v-model="back" class="input" :aria-label="t.month">
    <option v-for="each in MONTHS" :key="each" :value="each - 1">{{ firstDay(each - 1).slice(0, 7) }}</option>
  </select>
  <Listing :reading="found" :empty="!rates.length" :nothing="t.noFigures">
    <table>
      <tbody>
        <tr v-for="each in rates" :key="each.figure">
          <th scope="row">{{ t.rates[each.figure] }}<small class="soft">{{ t.counted[each.figure] }}</small></th>
          <td><strong>{{ percent(each.numerator, each.denominator) }}</strong></td>
          <td class="soft">{{ t.outOf(each.numerator, each.denominator) }}</td>
        </tr>
      </tbody>
    </table>
  </Listing>
  <p class="soft">{{ t.figuresHow }}</p>
</template>

<style scoped>
table {
  width: 100%;
  margin: var(--gap-3) 0;
  font-variant-numeric: tabular-nums;
}
th {
  padding: var(--gap-2) 0;
  font-weight: 400;
  text-align: left;
}
small {
  display: block;
}
td {
  padding-left: var(--gap-2);
  white-space: nowrap;
  text-align: right;
}
</style>
