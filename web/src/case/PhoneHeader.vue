<script setup lang="ts">
import { computed } from 'vue'
import type { CaseView, OrderView } from '../api/types'
import { hasOwnWords, procedureOf } from '../district/procedures/procedureOf'
import { isPast } from '../time/clock'
import { formatDateTime } from '../time/format'
import Loop from '../ui/Loop.vue'
import { words } from '../words/words'
import { awaitsDangerDecision } from './course'
import UnsentSteps from './UnsentSteps.vue'
import { t } from './words'

/** The page header on a phone: the state, the deadline and any unsent submissions. */
const props = defineProps<{ view: CaseView | null; subject: CaseView | OrderView; state: string }>()

const isUnconfirmedDanger = computed(() => awaitsDangerDecision(props.subject))
/** Whether the deadline is the staff's. A resident could mistake it for their own, such as that of an appeal. */
const isLimitOfStaff = computed(() => {
  const { subject, view } = props
  if (subject.state === 'checked' || (view?.mine && subject.state === 'answered')) return hasOwnWords(subject)
  // An application's panel says by when an answer is promised.
  return (
    view?.mine &&
    procedureOf(subject) === 'application' &&
    subject.state !== 'awaiting_reporter' &&
    !isPast(subject.due_at)
  )
})
const due = computed(() => !isUnconfirmedDanger.value && !isLimitOfStaff.value && props.subject.due_at)
const isLate = computed(() => isPast(due.value || null))
</script>

<template>
  <header>
    <Loop v-if="view && !(view.incident_id && view.master_id)" :step="view.step || 6" :late="isLate" :size="56" />
    <div>
      <h1>{{ isUnconfirmedDanger ? t.dangerReported : state }}</h1>
      <p v-if="due" class="soft" :class="{ late: isLate }">
        {{ isLate ? words.late : t.stepDue(formatDateTime(due)) }}
      </p>
    </div>
  </header>
  <UnsentSteps :case-id="subject.case_id" />
</template>

<style scoped>
header {
  display: flex;
  align-items: center;
  gap: var(--gap-4);
}
/* A Chinese heading breaks at its comma, not within a word. */
h1 {
  overflow-wrap: anywhere;
  word-break: keep-all;
}
.late {
  color: var(--seal);
}
</style>
