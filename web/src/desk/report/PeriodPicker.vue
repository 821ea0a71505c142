<script setup lang="ts">
import { ChevronLeft, ChevronRight } from '@lucide/vue'
import { ref, watch } from 'vue'
import { addDays } from '../../time/calendar'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import {
  periodContaining,
  adjacentPeriod,
  isValidRange,
  lastEnded,
  MAX_DAYS,
  UNITS,
  type Period,
  type Unit,
} from './period'
import { t } from './words'

/** Picks a day, week, month, quarter or custom range, with previous and next buttons. */
const props = defineProps<{ today: string }>()
const period = defineModel<Period>({ required: true })

const firstDay = ref('')
const lastDay = ref('')
const isInvalid = ref(false)
const firstField = ref<HTMLInputElement>()
watch(
  period,
  ({ since, until }) => {
    // Leave the field alone during typing: the 1 of 15 is a valid day, and would be replaced by its week's Monday.
    if (document.activeElement !== firstField.value) firstDay.value = since
    lastDay.value = addDays(until, -1)
    isInvalid.value = false
  },
  { immediate: true },
)

function chooseUnit(event: Event) {
  const unit = (event.target as HTMLSelectElement).value as Unit
  period.value = unit === 'days' ? { ...period.value, unit } : lastEnded(unit, props.today)
}

function chooseDays() {
  const { unit } = period.value
  const last = unit === 'days' ? lastDay.value : firstDay.value
  const days = { since: firstDay.value, until: Date.parse(last) ? addDays(last, 1) : '' }
  isInvalid.value = !isValidRange(days, props.today)
  if (!isInvalid.value) period.value = unit === 'days' ? { unit, ...days } : periodContaining(unit, days.since)
}
</script>

<template>
  <div class="picker wrap">
    <select class="input" :aria-label="t.period" :value="period.unit" @change="chooseUnit">
      <option v-for="unit in UNITS" :key="unit" :value="unit">{{ t.units[unit] }}</option>
    </select>
    <button
      type="button"
      class="button"
      :aria-label="t.earlier[period.unit]"
      :title="t.earlier[period.unit]"
      @click="period = adjacentPeriod(period, -1)"
    >
      <ChevronLeft />
    </button>
    <input
      ref="firstField"
      v-model="firstDay"
      class="input"
      type="date"
      :aria-label="period.unit === 'days' ? t.firstDay : t.anyDay"
      :max="today"
      @change="chooseDays"
    />
    <input
      v-if="period.unit === 'days'"
      v-model="lastDay"
      class="input"
      type="date"
      :aria-label="t.lastDay"
      :min="firstDay"
      @change="chooseDays"
    />
    <button
      type="button"
      class="button"
      :aria-label="t.later[period.unit]"
      :title="t.later[period.unit]"
      :disabled="period.until > today"
      @click="period = adjacentPeriod(period, 1)"
    >
      <ChevronRight />
    </button>
    <ErrorMessage v-if="isInvalid" :error="period.unit === 'days' ? t.wrongDays(MAX_DAYS) : t.wrongDay" />
  </div>
</template>

<style scoped>
.picker .input {
  width: auto;
  margin: 0;
}
.picker .button {
  padding: 0 var(--gap-2);
}
@media (max-width: 30rem) {
  .picker {
    gap: var(--gap-1);
    padding-top: var(--gap-2);
  }
  .picker .input {
    padding-inline: var(--gap-1);
  }
}
p {
  width: 100%;
}
</style>
