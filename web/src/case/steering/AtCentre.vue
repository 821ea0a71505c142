<script setup lang="ts">
import ProgressForm from './ProgressForm.vue'
import { endOfDay } from '../../time/calendar'
import { computed } from 'vue'
import { read } from '../../api/answers'
import { url } from '../../api/routes'
import { hasRole } from '../../session/session'
import { isPast } from '../../time/clock'
import { formatFullDate, formatDateTime } from '../../time/format'
import './demands.css'
import { authorOf } from './supervision'
import { t } from './words'

/** What the guidance centre was told and has answered while no department had the case. An order may have `shown` the instruction. */
const props = defineProps<{ of: string; shown: boolean }>()

const found = read(() => url('/cases/{case_id}/supervision', { case_id: props.of }), { canWait: true }).answer
const given = computed(() => found.value?.items[0])
const entries = computed(() =>
  (given.value?.entries ?? []).filter(({ text, due_on }) => {
    const isLatest = text === given.value?.text && due_on === given.value.due_on
    return !(isLatest && (props.shown || given.value?.at_centre))
  }),
)
const instruction = computed(() =>
  given.value?.entries.filter(({ text, due_on }) => due_on && text === given.value?.text).pop(),
)
const isLate = computed(() => isPast(endOfDay(given.value?.due_on ?? '')))
</script>

<template>
  <section v-if="given && (given.at_centre || entries.length)" class="demands" :class="{ past: !given.at_centre }" :aria-label="t.atCentre">
    <template v-if="given.at_centre && !shown">
      <strong>{{ (isLate ? t.supervisedLate : t.supervised)(formatFullDate(given.due_on)) }}</strong>
      <p>{{ given.text }}</p>
      <p v-if="instruction">{{ t.given(authorOf(instruction), formatDateTime(instruction.at)) }}</p>
    </template>
    <p v-if="given.at_centre">{{ t.centreAnswers }}</p>
    <p v-for="(each, index) in entries" :key="index">{{ each.due_on ? t.earlier(authorOf(each), formatDateTime(each.at), formatFullDate(each.due_on)) : t.progress(authorOf(each), formatDateTime(each.at)) }}{{ each.text }}</p>
    <p v-if="given.ended_at">{{ t.endedAt(formatDateTime(given.ended_at)) }}</p>
    <ProgressForm v-if="given.at_centre && hasRole('dispatcher')" :case-id="props.of" />
  </section>
</template>

<style scoped>
.past {
  padding: 0;
  background: none;
}
</style>
