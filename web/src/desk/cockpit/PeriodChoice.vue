<script setup lang="ts">
import { describeRanges, PERIODS, type PeriodName, type Ranges } from './periods'
import { t } from './words'

/** Chooses the period of the results, and says which days are compared. */
defineProps<{ ranges: Ranges | null }>()
const period = defineModel<PeriodName>({ required: true })
</script>

<template>
  <span v-if="ranges" class="soft">{{ describeRanges(ranges) }}</span>
  <select v-model="period" class="input" :aria-label="t.period">
    <option v-for="each in PERIODS" :key="each" :value="each">{{ t.periods[each] }}</option>
  </select>
</template>

<style scoped>
.input {
  width: auto;
  margin: 0;
}
@media (min-width: 60rem) and (max-width: 79.99rem) {
  span {
    display: none;
  }
}
</style>
