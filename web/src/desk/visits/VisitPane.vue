<script setup lang="ts">
import { computed, ref } from 'vue'
import { api } from '../../api/client'
import { url, type Body, type Target } from '../../api/routes'
import { allows } from '../../api/steps'
import type { RecordSatisfied, Todo } from '../../api/types'
import { stepWordsOf } from '../../district/procedures/steps/words'
import ChoiceField from '../../forms/ChoiceField.vue'
import { useForm } from '../../forms/form'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import CasePane from '../queue/CasePane.vue'
import CallButtons from './CallButtons.vue'
import { confirmScore } from './score'
import { t } from './words'

/** 核查 and 回访: checks a result, and records the reporter's verdict. Whoever may do both does them in one go. */
const { todo } = defineProps<{ todo: Todo }>()
const emit = defineEmits<{ done: [message: string] }>()

const VISIT_STEPS = ['record_satisfied', 'record_dissatisfied', 'record_attempt', 'record_unreachable']

const ids = { case_id: todo.case_id! }
const casePane = ref<InstanceType<typeof CasePane>>()
const view = computed(() => casePane.value?.view)
const may = (name: string) => !!view.value && allows(view.value, name)
const isVisit = computed(() => VISIT_STEPS.some(may))
const own = computed(() => view.value && stepWordsOf(view.value))
const step = ref('')
const form = useForm({ draft: false, initial: { channel: 'phone' as RecordSatisfied['channel'] }, keepValues: true })
const { values } = form

const reveal = () => api.post(url('/cases/{case_id}/contact', ids))

async function record<T extends Target<'post'>>(path: T, body: Body<NoInfer<T>>, message: string) {
  await form.post<T>(path, body, { version: view.value!.version })
  emit('done', message)
}

function recordScore(score: number) {
  if (!confirmScore(score, own.value ? t.lowServiceScoreSure : t.lowScoreSure)) return
  const body = { resolved: true, score, channel: values.channel }
  void form.submit(() => record(url('/cases/{case_id}/visits/satisfied', ids), body, t.closed(t.scores[score - 1]!)))
}

function recordNoAnswer() {
  const path = url('/cases/{case_id}/visits/attempts', ids)
  const message = t.noted((view.value!.attempts ?? 0) + 1)
  void form.submit(() => record(path, { channel: values.channel, at: form.submittedAt() }, message))
}

const recordUnreachable = () =>
  form.submit(() => record(url('/cases/{case_id}/visits/unreachable', ids), {}, t.unreachable))

/** Blur a clicked choice, because shortcuts do not work while a field has the focus. */
const releaseFocus = (event: MouseEvent) => (event.screenX || event.screenY) && (event.target as HTMLElement).blur()

async function onStepDone(name: string) {
  if (name === 'record_dissatisfied') emit('done', t.reopened)
  if (name === 'pass_check') await casePane.value?.refresh()
  if (name === 'fail_check' || (name === 'pass_check' && !isVisit.value)) emit('done', t.checked)
}
</script>

<template>
  <CasePane :id="ids.case_id" ref="casePane" v-model:step="step" :without="VISIT_STEPS" @done="onStepDone">
    <template #actions>
      <template v-if="isVisit">
        <CallButtons
          :reveal="may('record_attempt') ? reveal : undefined"
          :may-rate="may('record_satisfied')"
          :may-object="may('record_dissatisfied')"
          :may-retry="may('record_attempt')"
          :own="own"
          :disabled="form.busy || !!step"
          @rate="recordScore"
          @object="step = 'record_dissatisfied'"
          @no-answer="recordNoAnswer"
        >
          <button
            v-if="may('record_unreachable')"
            type="button"
            class="button"
            :disabled="form.busy"
            @click="recordUnreachable"
          >
            {{ t.unreachable }}
          </button>
        </CallButtons>
        <ErrorMessage :error="form.error" />
      </template>
    </template>
    <template #top>
      <div v-if="isVisit" class="wrap unprinted">
        <span class="soft" aria-hidden="true">{{ t.channel }}</span>
        <ChoiceField
          v-model="values.channel"
          :label="t.channel"
          :options="t.channels"
          hide-label
          @click="releaseFocus"
        />
      </div>
    </template>
  </CasePane>
</template>
