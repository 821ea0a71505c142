<script setup lang="ts">
import { ref } from 'vue'
import Recordings from '../../case/voice/Recordings.vue'
import { readNames } from '../../district/names'
import Actions from '../../steps/Actions.vue'
import { withOnlyPrivacySteps } from '../../steps/redaction'
import { useKeys } from '../../ui/keys'
import RedactionForm from '../confidential/RedactionForm.vue'
import CasePane from '../queue/CasePane.vue'
import Visit from '../visits/Visit.vue'
import OpenQuestion from './OpenQuestion.vue'
import type { Task } from './rows'
import { t } from './words'

/** An item of the triage queue other than a new report, such as a follow-up visit or an open question. */
const { task } = defineProps<{ task: Task }>()
const emit = defineEmits<{ done: [] }>()
void readNames()

const isVisit = task.kind === 'visit' || task.kind === 'check'
const visit = ref<InstanceType<typeof Visit>>()
if (isVisit)
  useKeys([
    { keys: ['t'], name: () => t.showPhone, handler: () => visit.value?.reveal() },
    { keys: [...'012345n'], name: () => t.recordVisit, handler: key => visit.value?.press(key) },
  ])
</script>

<template>
  <div class="task">
    <Visit v-if="isVisit" :id="task.caseId" ref="visit" @done="emit('done')" />
    <div v-else-if="['redaction', 'question', 'unheard'].includes(task.kind)" class="stack">
      <h2>{{ t.kinds[task.kind] }}</h2>
      <p class="soft">
        {{ task.detail }} ·
        <a :href="`/cases/${task.caseId}`">{{ t.openCase }}</a>
      </p>
      <RedactionForm v-if="task.kind === 'redaction'" :id="task.caseId" @done="emit('done')" />
      <OpenQuestion v-else-if="task.kind === 'question'" :id="task.caseId" @done="emit('done')" />
      <template v-else>
        <p>{{ task.title }}</p>
        <Recordings :id="task.caseId" @done="emit('done')" />
      </template>
    </div>
    <CasePane v-else :id="task.caseId">
      <template #now="{ view }">
        <a v-if="task.kind === 'overdue'" href="/desk/urging">{{ t.allOverdue }}</a>
        <Actions v-else-if="task.kind === 'release'" :view="withOnlyPrivacySteps(view)" @done="emit('done')" />
        <a v-else-if="task.kind !== 'supervised'" class="button main" :href="`/cases/${task.caseId}`">
          {{ t.decideOnCasePage }}
        </a>
      </template>
    </CasePane>
  </div>
</template>

<style scoped>
.task {
  position: relative;
  overflow: auto;
}
.stack {
  max-width: 48rem;
  padding: var(--gap-6);
}
</style>
