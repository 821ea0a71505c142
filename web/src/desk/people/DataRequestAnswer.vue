<script setup lang="ts">
import { computed } from 'vue'
import { AnswerDataRequestLimits } from '../../api/lengths'
import { url } from '../../api/routes'
import type { DataRequestItem } from '../../api/types'
import AppForm from '../../forms/AppForm.vue'
import { FieldErrors, useForm } from '../../forms/form'
import TextField from '../../forms/TextField.vue'
import { account } from '../../session/session'
import { formatDateTime } from '../../time/format'
import { t } from './words'

/** Answers a resident's request to correct or delete their data. A deletion needs two members of staff. */
const props = defineProps<{ request: DataRequestItem }>()
const emit = defineEmits<{ answered: [message: string, deleted: boolean] }>()

const form = useForm({
  draft: `answer-data-request ${props.request.request_id}`,
  tabOnly: true,
  initial: { answer: '' },
})
const { values } = form
const isDeletion = computed(() => props.request.kind === 'deletion')
const isApprovedByMe = computed(() => props.request.checked_by === account.value?.account_id)
const canApproveDeletion = computed(() => !isApprovedByMe.value && !props.request.still_needed.length)
const isSecondApproval = computed(() => props.request.state === 'checked')
const deletionHint = computed(() => {
  if (isApprovedByMe.value) return t.awaitsSecondApprover
  return isSecondApproval.value ? t.secondApprovalHint : t.firstApprovalHint
})

async function sendAnswer({ agreed }: { agreed: boolean }) {
  const answer = values.answer.trim()
  if (!agreed && !answer) throw new FieldErrors({ answer: t.sayWhy })
  const path = url('/people/{person_id}/data-requests/{request_id}/answer', props.request)
  const { state } = await form.post(path, { agreed, answer })
  if (isDeletion.value && state === 'done') emit('answered', t.isDeleted, true)
  else emit('answered', state === 'checked' ? t.isChecked : t.isAnswered, false)
}
const approve = () => sendAnswer({ agreed: true })
const decline = () => sendAnswer({ agreed: false })
</script>

<template>
  <AppForm :form="form" :action="approve" :submit-label="isDeletion ? undefined : t.isCorrected" class="asked">
    <div>
      <h3>{{ t.wishes[request.kind] }}</h3>
      <p v-if="request.text">{{ request.text }}</p>
      <p class="soft">{{ formatDateTime(request.asked_at) }}</p>
    </div>
    <p v-for="reason in request.still_needed" :key="reason" class="needed">{{ t.needed[reason] }}</p>
    <p v-if="isDeletion && !request.still_needed.length" class="soft">{{ deletionHint }}</p>
    <button v-if="isDeletion && canApproveDeletion" class="button main" :disabled="form.busy">
      {{ isSecondApproval ? t.confirmDeletion : t.agreeToDeletion }}
    </button>
    <TextField
      v-model="values.answer"
      name="answer"
      :label="isDeletion ? t.whyNot : t.answerThem"
      rows="2"
      v-bind="AnswerDataRequestLimits.answer"
    />
    <template #buttons="{ disabled }">
      <button type="button" class="button" :disabled="disabled" @click="form.submit(decline)">{{ t.decline }}</button>
    </template>
  </AppForm>
</template>

<style scoped>
.asked {
  gap: var(--gap-3);
  padding: var(--gap-4);
  border: 1px solid var(--line);
  border-radius: var(--rounder);
  overflow-wrap: anywhere;
}
.needed {
  color: var(--lantern);
}
</style>
