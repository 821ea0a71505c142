<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { url } from '../../api/routes'
import type { CalendarView } from '../../api/types'
import AppForm from '../../forms/AppForm.vue'
import { useForm } from '../../forms/form'
import PageLayout from '../../ui/layout/PageLayout.vue'
import ChangeImpact from './ChangeImpact.vue'
import { monthsInYear, isWeekend } from './days'
import HolidayNotice from './HolidayNotice.vue'
import { t } from './words'

/** Edits a year's working days, by importing the holiday notice or toggling single days. */
const props = defineProps<{ year: CalendarView }>()
const emit = defineEmits<{ saved: [] }>()

const form = useForm({
  draft: false,
  // Exceptions to the Monday-to-Friday week.
  initial: () => ({ exceptions: [...props.year.holidays, ...props.year.working_weekends] }),
  keepValues: true,
})
const { values } = form
watch(() => props.year.version, form.reset)
const statusMessage = ref('')
const months = computed(() => monthsInYear(props.year.year))

const isException = (day: string) => values.exceptions.includes(day)
const isWorkingDay = (day: string) => (isWeekend(day) ? isException(day) : !isException(day))
const dayLabel = (day: string) => `${Number(day.slice(8))} ${isWorkingDay(day) ? t.works : t.rests}`
const dayClasses = (day: string) =>
  isWeekend(day) ? { weekend: true, worked: isException(day) } : { free: isException(day) }

function toggle(day: string) {
  values.exceptions = isException(day) ? values.exceptions.filter(other => other !== day) : [...values.exceptions, day]
}

async function publish() {
  statusMessage.value = ''
  const days = [...values.exceptions].sort()
  const body = { holidays: days.filter(day => !isWeekend(day)), working_weekends: days.filter(isWeekend) }
  await form.post(url('/calendar/{year}', props.year), body)
  statusMessage.value = t.publishedNow
  emit('saved')
}
</script>

<template>
  <PageLayout :heading="t.days(year.year)" :rail-label="t.touches">
    <template #meta>
      {{ year.provisional ? t.provisional : t.published }} · {{ t.workingDays(year.working_days) }}
    </template>
    <div class="stack">
      <HolidayNotice @saved="emit('saved')" />
      <AppForm :form="form" :action="publish" :submit-label="t.publish" secondary>
        <p class="soft">{{ t.daysHow }}</p>
        <ul class="legend soft">
          <li>
            <i class="free" />
            {{ t.off }}
          </li>
          <li>
            <i class="worked" />
            {{ t.makeUp }}
          </li>
        </ul>
        <div class="months">
          <section v-for="month in months" :key="month.number" :aria-label="t.month(month.number)">
            <h3>{{ t.month(month.number) }}</h3>
            <div class="days">
              <span v-for="weekday in t.weekdays" :key="weekday" class="soft" aria-hidden="true">{{ weekday }}</span>
              <button
                v-for="(day, index) in month.days"
                :key="day"
                type="button"
                :class="dayClasses(day)"
                :style="index ? undefined : { gridColumnStart: month.firstColumn }"
                :aria-label="dayLabel(day)"
                @click="toggle(day)"
              >
                {{ Number(day.slice(8)) }}
              </button>
            </div>
          </section>
        </div>
        <p v-if="statusMessage" role="status">{{ statusMessage }}</p>
      </AppForm>
    </div>
    <template #rail>
      <ChangeImpact kind="time" code="" />
    </template>
  </PageLayout>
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
button {
  min-height: 2.25rem;
  padding: 0;
  border: 1px solid transparent;
  border-radius: var(--round);
  background: none;
  font-variant-numeric: tabular-nums;
  cursor: pointer;
}
button:hover {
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
