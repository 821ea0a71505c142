<script setup lang="ts">
import type { IncidentCase } from '../../api/types'
import { caseTitle } from '../../district/caseTitle'
import { nameOfCode } from '../../district/names'
import { isPast } from '../../time/clock'
import { formatDateTime } from '../../time/format'
import { certaintyOf } from '../../ui/danger/certainty'
import DangerLabel from '../../ui/danger/DangerLabel.vue'
import { formatBuilding, formatProgress } from './labels'

defineProps<{ cases: readonly IncidentCase[] }>()

/** The states in which no department has answered a case. */
const UNRESOLVED_STATES = ['reported', 'awaiting_reporter', 'classified', 'in_progress', 'suspended']
const isLive = ({ certain, state, beside_rescue: isRepair }: IncidentCase): boolean =>
  certain !== undefined && !isRepair && UNRESOLVED_STATES.includes(state)
</script>

<template>
  <ul>
    <li v-for="each in cases" :key="each.case_id">
      <DangerLabel :certainty="isLive(each) ? certaintyOf(each) : undefined" />
      <a :href="`/cases/${each.case_id}`">{{ caseTitle(each.excerpt, each) }}</a>
      <p class="soft">
        {{ formatDateTime(each.reported_at) }} · {{ formatBuilding(each.grid, each.building) }}
        {{ each.address?.replace(nameOfCode(each.building), '') }}
      </p>
      <p v-if="each.state !== 'merged'" class="progress" :class="{ late: isPast(each.due_at) }">
        {{ formatProgress(each) }}
      </p>
    </li>
  </ul>
</template>

<style scoped>
ul {
  display: grid;
  gap: 0 var(--gap-4);
  max-height: 32rem;
  overflow-y: auto;
  grid-template-columns: repeat(auto-fill, minmax(min(18rem, 100%), 1fr));
}
li {
  padding: var(--gap-2) 0;
  border-top: 1px solid var(--line);
}
.danger-label {
  margin-right: var(--gap-2);
}
.progress {
  font-size: var(--size-s);
}
.late {
  color: var(--seal);
}
</style>
