<script setup lang="ts">
import { ref, watch } from 'vue'
import { addDays } from '../../time/calendar'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import { periodContaining, adjacentPeriod, isValidRange, MAX_DAYS, UNITS, type Period, type Unit } from './period'
import { t } from './words'

/** Picks a week, month, quarter or custom range, with previous and next buttons. */
const props = defineProps<{ today: string }>()
const period = defineModel<Period>({ required: true })

const firstDay = ref('')
const lastDay = ref('')
const isInvalid = ref(false)
watch(
  period,
  ({ since, until }) => {
    firstDay.value = since
    lastDay.value = addDays(until, -1)
    isInvalid.value = false
  },
  { immediate: true },
)

function chooseUnit(event: Event) {
  const unit = (event.target as HTMLSelectElement).value as Unit
  period.value = unit === 'days' ? { ...period.value, unit } : periodContaining(unit, period.value.since)
}

function chooseDays() {
  const days = { since: firstDay.value, until: Date.parse(lastDay.value) ? addDays(lastDay.value, 1) : '' }
  isInvalid.value = !isValidRange(days, props.today)
  if (!isInvalid.value) period.value = { unit: 'days', ...days }
}
</script>

<template>
  <div class="picker wrap">
    <select class="input" :aria-label="t.period" :value="period.unit" @change="chooseUnit">
      <option v-for="unit in UNITS" :key="unit" :value="unit">{{ t.units[unit] }}</option>
    </select>
    <template v-if="period.unit === 'days'">
      <input v-model="firstDay" class="input" type="date" :aria-label="t.firstDay" :max="today" @change="chooseDays" />
      <input v-model="lastDay" class="input" type="date" :aria-label="t.lastDay" :min="firstDay" @change="chooseDays" />
    </template>
    <button type="button" class="button" @click="period = adjacentPeriod(period, -1)">
      {{ t.earlier[period.unit] }}
    </button>
    <button type="button" class="button" :disabled="period.until > today" @click="period = adjacentPeriod(period, 1)">
      {{ t.later[period.unit] }}
    </button>
    <ErrorMessage v-if="isInvalid" :error="t.wrongDays(MAX_DAYS)" />
  </div>
</template>

<style scoped>
.picker .input {
  width: auto;
  margin: 0;
}
p {
  width: 100%;
}
</style>
