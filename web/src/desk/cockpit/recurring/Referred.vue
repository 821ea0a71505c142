<script setup lang="ts">
import ErrorMessage from '../../../ui/ErrorMessage.vue'
import { ref } from 'vue'
import { useAction } from '../../../api/action'
import { api } from '../../../api/client'
import { url } from '../../../api/routes'
import type { CertifiedReceipt, ProblemSummary } from '../../../api/types'
import ActionForm from '../../../steps/ActionForm.vue'
import Due from './Due.vue'
import { countsOf, nameOfProblem } from './summary'
import { t } from './words'

/** The problems before the joint conference. With `meetingId`, the chair can decide on them. */
defineProps<{ problems: ProblemSummary[]; meetingId?: string }>()
const emit = defineEmits<{ changed: [] }>()
const open = ref('')
/** The case of a resolution that is not yet linked to the open problem. */
const result = ref('')
const sending = useAction()

const link = () =>
  sending.run(async () => {
    await api.post(url('/recurring-problems/{problem_id}/decisions', { problem_id: open.value }), {
      step: 'resolved',
      result_id: result.value,
    })
    open.value = ''
    result.value = ''
    emit('changed')
  })

function certified(receipt: unknown) {
  result.value = (receipt as CertifiedReceipt).case_id
  void link()
}
</script>

<template>
  <section>
    <h3>{{ t.title }}</h3>
    <ul>
      <li v-for="each in problems" :key="each.problem_id">
        <a :href="`/cockpit/recurring#${each.problem_id}`">{{ nameOfProblem(each) }}</a>
        <span class="soft">{{ countsOf(each) }}</span>
        <Due v-if="each.due_at" :at="each.due_at" />
        <template v-if="meetingId && !result">
          <ActionForm v-if="open === each.problem_id" :view="{ meeting_id: meetingId, item_id: each.problem_id, given: { grid: each.grid, category: each.category ?? '' } }" step="certify_resolution" @done="certified" @cancel="open = ''" />
          <button v-else type="button" class="button" @click="open = each.problem_id">{{ t.resolve }}</button>
        </template>
      </li>
    </ul>
    <template v-if="sending.error">
      <ErrorMessage :error="sending.error" />
      <button type="button" class="button" @click="link">{{ t.linkAgain }}</button>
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
