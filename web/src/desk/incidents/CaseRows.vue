<script setup lang="ts">
import type { IncidentCase } from '../../api/types'
import { formatScore } from '../../case/timeline'
import { caseTitle } from '../../district/caseTitle'
import { nameOfCode } from '../../district/names'
import { hasRole } from '../../session/session'
import { isPast } from '../../time/clock'
import { formatDateTime } from '../../time/format'
import { certaintyOf } from '../../ui/danger/certainty'
import DangerLabel from '../../ui/danger/DangerLabel.vue'
import { formatBuilding, formatProgress } from './labels'
import { t } from './words'

defineProps<{ cases: readonly IncidentCase[] }>()

/** The states in which no department has answered a case. */
const UNRESOLVED_STATES = ['reported', 'awaiting_reporter', 'classified', 'in_progress', 'suspended']
const isLive = ({ certain, state, beside_rescue: isRepair }: IncidentCase): boolean =>
  certain !== undefined && !isRepair && UNRESOLVED_STATES.includes(state)
/** Return whether a row links to its case. A department cannot open a joined report, which has no order. */
const mayOpen = ({ state }: IncidentCase): boolean => state !== 'merged' || !hasRole('department')
const formatAnswer = ({ fixed, score }: IncidentCase): string =>
  [fixed ? t.saidFixed : t.saidNotFixed, score && formatScore(score)].filter(Boolean).join(' · ')
</script>

<template>
  <ul>
    <li v-for="each in cases" :key="each.case_id">
      <DangerLabel :certainty="isLive(each) ? certaintyOf(each) : undefined" />
      <a class="user-text" :href="mayOpen(each) ? `/cases/${each.case_id}` : undefined">
        {{ each.text || caseTitle(each.excerpt, each) }}
      </a>
      <p class="soft">
        {{ formatDateTime(each.reported_at) }} · {{ formatBuilding(each.grid, each.building) }}
        {{ each.address?.replace(nameOfCode(each.building), '') }}
      </p>
      <p v-for="(addition, index) in each.additions" :key="index" class="addition user-text">
        {{ addition.text }}
        <small class="soft">{{ formatDateTime(addition.at) }}</small>
      </p>
      <p v-if="each.fixed !== undefined" class="progress">{{ formatAnswer(each) }}</p>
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
a:not([href]) {
  color: inherit;
  text-decoration: none;
}
.addition {
  margin: var(--gap-1) 0;
  padding-left: var(--gap-2);
  border-left: 2px solid var(--line);
}
.addition small {
  white-space: nowrap;
}
.progress {
  font-size: var(--size-s);
}
.late {
  color: var(--seal);
}
</style>
