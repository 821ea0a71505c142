<script setup lang="ts">
import { computed, ref } from 'vue'
import type { PeriodReview, ReviewedGroup } from '../../api/types'
import Letterhead from '../../district/Letterhead.vue'
import { nameOfCode } from '../../district/names'
import PrintOut from '../../print/PrintOut.vue'
import { formatFullDate } from '../../time/format'
import { groupOf, groupsOf, LEAST_CASES, RATES, type Rate } from './changes'
import { countsOf, nameOfDays, rateOf, type Reviews } from './review'
import { t } from './words'

/** A page for each department, or for one. It speaks of the department as a whole, and of nobody in it. */
const props = defineProps<{ reviews: Reviews; isMonth: boolean }>()

const chosen = ref('')
const departments = computed(() => groupsOf('department', props.reviews.shown, props.reviews.before))
const printed = computed(() => {
  const one = departments.value.filter(({ group }) => group === chosen.value)
  return one.length ? one : departments.value
})
const periods = computed(() => [props.reviews.shown, props.reviews.before, props.reviews.lastYear])

function cellOf(review: PeriodReview | null, department: ReviewedGroup, rate: Rate): string {
  const share = review && groupOf(review, department)[rate]
  return share?.denominator ? t.withCounts(rateOf(share), countsOf(share)) : rateOf(share)
}
</script>

<template>
  <div v-if="departments.length" class="sheets">
    <select v-model="chosen" class="input" :aria-label="t.department">
      <option value="">{{ t.toPrint(t.everyDepartment) }}</option>
      <option v-for="{ group } in departments" :key="group" :value="group">{{ t.toPrint(nameOfCode(group)) }}</option>
    </select>
    <PrintOut :label="isMonth ? t.printMonthly : t.printSheets">
      <section v-for="department in printed" :key="department.group">
        <Letterhead />
        <h1>{{ t.sheet(nameOfCode(department.group), isMonth) }}</h1>
        <p>{{ t.sheetOf(nameOfDays(reviews.shown)) }}</p>
        <table>
          <thead><tr><td /><th v-for="each in t.periods" :key="each" scope="col">{{ each }}</th></tr></thead>
          <tbody>
            <tr><th scope="row">{{ t.led }}</th><td v-for="(review, at) in periods" :key="at">{{ review?.groups.length ? groupOf(review, department).reported : '—' }}</td></tr>
            <tr v-for="rate in RATES" :key="rate"><th scope="row">{{ t.figures[rate] }}</th><td v-for="(review, at) in periods" :key="at">{{ cellOf(review, department, rate) }}</td></tr>
          </tbody>
        </table>
        <p v-if="reviews.before && reviews.lastYear" class="note">{{ t.comparedWith(nameOfDays(reviews.before), nameOfDays(reviews.lastYear)) }}</p>
        <p v-for="rate in RATES" :key="rate" class="note">{{ t.formulas[rate] }}</p>
        <p class="note">{{ t.few(LEAST_CASES) }} {{ t.nobodyRanked }} {{ t.asOf(formatFullDate(reviews.shown.at)) }}</p>
      </section>
    </PrintOut>
  </div>
</template>

<style scoped>
.sheets {
  display: flex;
  flex-wrap: wrap;
  gap: var(--gap-2);
}
.sheets .input {
  width: auto;
  max-width: 12rem;
  margin: 0;
}
.note {
  font-size: 10pt;
}
</style>
