<script setup lang="ts">
import { ref } from 'vue'
import { useAction } from '../../../api/action'
import { api } from '../../../api/client'
import { url } from '../../../api/routes'
import type { CertifiedReceipt, ProblemSummary } from '../../../api/types'
import ActionForm from '../../../steps/ActionForm.vue'
import ErrorMessage from '../../../ui/ErrorMessage.vue'
import DecisionDeadline from './DecisionDeadline.vue'
import { formatCounts, problemTitle } from './summary'
import { t } from './words'

/** Lists the problems referred to the joint conference. With `meetingId`, the chair can resolve them. */
defineProps<{ problems: ProblemSummary[]; meetingId?: string }>()
const emit = defineEmits<{ changed: [] }>()
const selectedProblemId = ref('')
/** Set from the moment a resolution creates its case until that case is linked to the problem. */
const resolutionCaseId = ref('')
const sending = useAction()

const linkResolution = () =>
  sending.run(async () => {
    await api.post(url('/recurring-problems/{problem_id}/decisions', { problem_id: selectedProblemId.value }), {
      step: 'resolved',
      result_id: resolutionCaseId.value,
    })
    selectedProblemId.value = ''
    resolutionCaseId.value = ''
    emit('changed')
  })

function onCertified(receipt: unknown) {
  resolutionCaseId.value = (receipt as CertifiedReceipt).case_id
  void linkResolution()
}
</script>

<template>
  <section>
    <h3>{{ t.title }}</h3>
    <ul>
      <li v-for="problem in problems" :key="problem.problem_id">
        <a :href="`/cockpit/recurring#${problem.problem_id}`">{{ problemTitle(problem) }}</a>
        <span class="soft">{{ formatCounts(problem) }}</span>
        <DecisionDeadline v-if="problem.due_at" :at="problem.due_at" />
        <template v-if="meetingId && !resolutionCaseId">
          <ActionForm
            v-if="selectedProblemId === problem.problem_id"
            :view="{
              meeting_id: meetingId,
              item_id: problem.problem_id,
              given: { grid: problem.grid, category: problem.category ?? '' },
            }"
            step="certify_resolution"
            @done="onCertified"
            @cancel="selectedProblemId = ''"
          />
          <button v-else type="button" class="button" @click="selectedProblemId = problem.problem_id">
            {{ t.resolve }}
          </button>
        </template>
      </li>
    </ul>
    <template v-if="sending.error">
      <ErrorMessage :error="sending.error" />
      <button type="button" class="button" @click="linkResolution">{{ t.linkAgain }}</button>
    </template>
  </section>
</template>

<style scoped>
li {
  display: grid;
  gap: var(--gap-2);
  padding: var(--gap-4) 0;
  border-top: 1px solid var(--line);
}
li > button {
  justify-self: start;
}
</style>
