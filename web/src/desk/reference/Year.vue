<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useAction } from '../../api/action'
import { api } from '../../api/client'
import { url } from '../../api/routes'
import type { CalendarView } from '../../api/types'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import { monthsOf, isWeekend } from './days'
import HolidayNotice from './HolidayNotice.vue'
import Touched from './Touched.vue'
import { t } from './words'

/** Which days of a year are worked: read from the notice or chosen one by one, and then published. */
const props = defineProps<{ year: CalendarView }>()
const emit = defineEmits<{ saved: [] }>()

/** The days that differ from Monday to Friday. */
const published = () => new Set([...props.year.holidays, ...props.year.working_weekends])
const unusual = ref(published())
watch(
  () => props.year.version,
  () => (unusual.value = published()),
)
const sending = useAction()
const done = ref('')
const months = computed(() => monthsOf(props.year.year))

const state = (day: string) => (unusual.value.has(day) ? (isWeekend(day) ? 'worked' : 'free') : '')
function name(day: string) {
  const worked = isWeekend(day) === unusual.value.has(day)
  return `${Number(day.slice(8))} ${worked ? t.works : t.rests}`
}

function toggle(day: string) {
  if (!unusual.value.delete(day)) unusual.value.add(day)
}

function run(action: () => Promise<void>) {
  done.value = ''
  return sending.run(action)
}

const publish = () =>
  run(async () => {
    const days = [...unusual.value].sort()
    const body = { holidays: days.filter(day => !isWeekend(day)), working_weekends: days.filter(isWeekend) }
    await api.post(url('/calendar/{year}', props.year), body)
    done.value = t.publishedNow
    emit('saved')
  })
</script>

<template>
  <article class="page">
    <header>
      <h2>{{ t.days(year.year) }}</h2>
      <p class="soft">{{ year.provisional ? t.provisional : t.published }} · {{ t.workingDays(year.working_days) }}</p>
    </header>
    <Touched kind="time" code="" />
    <form @submit.prevent="publish">
      <HolidayNotice @saved="emit('saved')" />
      <p class="soft">{{ t.daysHow }}</p>
      <ul class="legend soft"><li><i class="free" />{{ t.off }}</li><li><i class="worked" />{{ t.makeUp }}</li></ul>
      <div class="months">
        <section v-for="month in months" :key="month.number" :aria-label="t.month(month.number)">
          <h3>{{ t.month(month.number) }}</h3>
          <div class="days">
            <span v-for="each in t.weekdays" :key="each" class="soft" aria-hidden="true">{{ each }}</span>
            <button
              v-for="(day, index) in month.days"
              :key="day"
              type="button"
              :class="[state(day), { weekend: isWeekend(day) }]"
              :style="index ? undefined : { gridColumnStart: month.firstColumn }"
              :aria-label="name(day)"
              @click="toggle(day)"
            >
              {{ Number(day.slice(8)) }}
            </button>
          </div>
        </section>
      </div>
      <ErrorMessage :error="sending.error" />
      <p v-if="done" role="status">{{ done }}</p>
      <button class="button main" :disabled="sending.busy">{{ t.publish }}</button>
    </form>
  </article>
</template>

<style scoped>
.months {
  display: grid;
  gap: var(--gap-4) var(--gap-6);
  grid-template-columns: repeat(auto-fill, minmax(15rem, 1fr));
}
h3 {
  margin: 0 0 var(--gap-1);
  font-size: var(--size-m);
}
.days {
  display: grid;
  text-align: center;
  grid-template-columns: repeat(7, 1fr);
}
button:not(.main) {
  min-height: 2.25rem;
  padding: 0;
  border: 1px solid transparent;
  border-radius: var(--round);
  background: none;
  font-variant-numeric: tabular-nums;
  cursor: pointer;
}
button:not(.main):hover {
  border-color: var(--edge);
}
.days .weekend {
  color: var(--ink-soft);
}
.days .free,
i.free {
  background: var(--lantern-pale);
  color: var(--lantern);
  font-weight: 650;
}
.days .worked,
i.worked {
  background: var(--river-pale);
  color: var(--river-deep);
  font-weight: 650;
}
.legend {
  display: flex;
  gap: var(--gap-4);
}
.legend li {
  display: flex;
  align-items: center;
  gap: var(--gap-2);
}
i {
  width: 1.25rem;
  height: 1.25rem;
  border-radius: 4px;
}
</style>
