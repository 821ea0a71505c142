<script setup lang="ts">
import { computed } from 'vue'
import { useQuery } from '../../api/query'
import { url } from '../../api/routes'
import { hasRole } from '../../session/session'
import { endOfDay } from '../../time/calendar'
import { isPast } from '../../time/clock'
import { formatFullDate, formatDateTime } from '../../time/format'
import ProgressForm from './ProgressForm.vue'
import './demands.css'
import { formatAuthor, formatInstructedBy } from './supervision'
import { t } from './words'

/** Shows supervision instructions and progress reports from while no department had the case. */
const props = defineProps<{ caseId: string; hideInstruction: boolean }>()

const supervisions = useQuery(() => url('/cases/{case_id}/supervision', { case_id: props.caseId }), {
  canWait: true,
}).data
const supervision = computed(() => supervisions.value?.items[0])
/** Progress reports and instructions, without the current instruction if that is shown separately. */
const entries = computed(() =>
  (supervision.value?.entries ?? []).filter(({ text, due_on }) => {
    const isLatest = text === supervision.value?.text && due_on === supervision.value.due_on
    return !(isLatest && (props.hideInstruction || supervision.value?.at_centre))
  }),
)
/** The entry that gave the current instruction. Only instructions have a `due_on`. */
const instruction = computed(() =>
  supervision.value?.entries.filter(({ text, due_on }) => due_on && text === supervision.value?.text).pop(),
)
const isLate = computed(() => isPast(endOfDay(supervision.value?.due_on ?? '')))
</script>

<template>
  <section
    v-if="supervision && (supervision.at_centre || entries.length)"
    class="demands"
    :class="{ past: !supervision.at_centre }"
    :aria-label="t.atCentre"
  >
    <template v-if="supervision.at_centre && !hideInstruction">
      <strong>{{ (isLate ? t.supervisedLate : t.supervised)(formatFullDate(supervision.due_on)) }}</strong>
      <p v-if="supervision.instructed_by">{{ formatInstructedBy(supervision) }}</p>
      <p>{{ supervision.text }}</p>
      <p v-if="instruction">{{ t.given(formatAuthor(instruction), formatDateTime(instruction.at)) }}</p>
    </template>
    <p v-if="supervision.at_centre">{{ t.centreAnswers }}</p>
    <p v-for="(entry, index) in entries" :key="index">
      {{
        entry.due_on
          ? t.earlier(formatAuthor(entry), formatDateTime(entry.at), formatFullDate(entry.due_on))
          : t.progress(formatAuthor(entry), formatDateTime(entry.at))
      }}{{ entry.text }} {{ formatInstructedBy(entry) }}
    </p>
    <p v-if="supervision.ended_at">{{ t.endedAt(formatDateTime(supervision.ended_at)) }}</p>
    <ProgressForm v-if="supervision.at_centre && hasRole('dispatcher')" :case-id="caseId" />
  </section>
</template>

<style scoped>
.past {
  padding: 0;
  background: none;
}
</style>
