<script setup lang="ts">
import { computed } from 'vue'
import type { CaseView, OrderView } from '../api/types'
import { entries } from '../outbox/outbox'
import { isPast } from '../time/clock'
import { formatDateTime } from '../time/format'
import Loop from '../ui/Loop.vue'
import { words } from '../words/words'
import { isAlarm } from './course'
import { t } from './words'

/** The top of a phone's page: where the case or the order stands, until when, and what is still on its way. */
const props = defineProps<{ view: CaseView | null; about: CaseView | OrderView; state: string }>()

const isAlarmed = computed(() => isAlarm(props.about))
const due = computed(() => !isAlarmed.value && props.about.due_at)
const isLate = computed(() => !isAlarmed.value && isPast(props.about.due_at))
const pending = computed(() =>
  entries.value.filter(({ caseId, state }) => caseId === props.about.case_id && state === 'waiting'),
)
</script>

<template>
  <header>
    <Loop v-if="view" :step="view.step || 6" :late="isLate" :size="56" />
    <div>
      <h1>{{ isAlarmed ? words.dangerReported : state }}</h1>
      <p v-if="due" class="soft" :class="{ late: isLate }">{{ isLate ? words.late : t.stepDue(formatDateTime(due)) }}</p>
    </div>
  </header>
  <p v-for="entry in pending" :key="entry.key" class="pending" role="status">{{ words.entryKinds[entry.kind] }} · {{ words.isKept }}</p>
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
.pending {
  padding: var(--gap-2) var(--gap-4);
  border-radius: var(--round);
  background: var(--lantern-pale);
  color: var(--lantern);
  font-size: var(--size-s);
}
</style>
