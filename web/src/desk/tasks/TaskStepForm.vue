<script setup lang="ts">
import type { EntryView, OwnTask } from '../../api/types'
import { nameOf } from '../../words/words'
import CheckForm from './CheckForm.vue'
import ConfirmForm from './ConfirmForm.vue'
import DisputeForm from './DisputeForm.vue'
import ReferralForm from './ReferralForm.vue'
import ReleaseForm from './ReleaseForm.vue'
import ReopenForm from './ReopenForm.vue'
import ReportForm from './ReportForm.vue'
import RulingForm from './RulingForm.vue'
import type { TaskStep } from './task'
import { t } from './words'

/** The form for one step of a task. `item` is the entry of the list under which the task was given. */
defineProps<{ task: OwnTask; step: TaskStep; item: EntryView | undefined }>()
const emit = defineEmits<{ done: [] }>()

const FORMS = {
  dispute: DisputeForm,
  rule: RulingForm,
  refer: ReferralForm,
  correct: RulingForm,
  start: CheckForm,
  restart: CheckForm,
  release: ReleaseForm,
  reportDone: ReportForm,
  notDone: ReopenForm,
}
const DISPUTE_STEPS: TaskStep[] = ['dispute', 'rule', 'correct']
</script>

<template>
  <div v-if="item && DISPUTE_STEPS.includes(step)">
    <p>{{ t.claimed(nameOf(item)) }}</p>
    <p v-if="item.basis" class="soft">{{ t.basis(item.basis) }}</p>
  </div>
  <ConfirmForm v-if="step === 'retract' || step === 'revoke'" :task="task" :step="step" @done="emit('done')" />
  <component :is="FORMS[step]" v-else :task="task" @done="emit('done')" />
</template>
