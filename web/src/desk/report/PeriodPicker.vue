<script setup lang="ts">
import { addDays } from '../../time/calendar'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import { ref, watch } from 'vue'
import { around, beside, isPossible, LONGEST_DAYS, UNITS, type Period, type Unit } from './period'
import { t } from './words'

/** A week, a month, a quarter or any days, with a step back and forth. */
const props = defineProps<{ today: string }>()
const period = defineModel<Period>({ required: true })

const first = ref('')
const last = ref('')
const isWrong = ref(false)
watch(
  period,
  ({ since, until }) => {
    first.value = since
    last.value = addDays(until, -1)
    isWrong.value = false
  },
  { immediate: true },
)

function chooseUnit(event: Event) {
  const unit = (event.target as HTMLSelectElement).value as Unit
  period.value = unit === 'days' ? { ...period.value, unit } : around(unit, period.value.since)
}

function chooseDays() {
  const days = { since: first.value, until: Date.parse(last.value) ? addDays(last.value, 1) : '' }
  isWrong.value = !isPossible(days, props.today)
  if (!isWrong.value) period.value = { unit: 'days', ...days }
}
</script>

<template>
  <div class="picker">
    <select class="input" :aria-label="t.period" :value="period.unit" @change="chooseUnit">
      <option v-for="each in UNITS" :key="each" :value="each">{{ t.units[each] }}</option>
    </select>
    <template v-if="period.unit === 'days'">
      <input v-model="first" class="input" type="date" :aria-label="t.firstDay" :max="today" @change="chooseDays">
      <input v-model="last" class="input" type="date" :aria-label="t.lastDay" :min="first" @change="chooseDays">
    </template>
    <button type="button" class="button" @click="period = beside(period, -1)">{{ t.earlier[period.unit] }}</button>
    <button type="button" class="button" :disabled="period.until > today" @click="period = beside(period, 1)">{{ t.later[period.unit] }}</button>
    <ErrorMessage v-if="isWrong" :error="t.wrongDays(LONGEST_DAYS)" />
  </div>
</template>

<style scoped>
.picker {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: var(--gap-2);
}
.picker .input {
  width: auto;
  margin: 0;
}
p {
  width: 100%;
}
</style>
