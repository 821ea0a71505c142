<script setup lang="ts">
import { computed, ref } from 'vue'
import { ApproveDraftLimits, SendDraftBackLimits } from '../../api/lengths'
import { useQuery } from '../../api/query'
import { url } from '../../api/routes'
import { allows } from '../../api/steps'
import type { OrderView } from '../../api/types'
import AppForm from '../../forms/AppForm.vue'
import { useForm } from '../../forms/form'
import TextField from '../../forms/TextField.vue'
import { formatDateTime } from '../../time/format'
import KeyCap from '../../ui/KeyCap.vue'
import { useKeys } from '../../ui/keys'
import { useBar } from '../bar/bar'
import BarButtons from '../bar/BarButtons.vue'
import BarForm from '../bar/BarForm.vue'
import { describeContact } from '../timeline'
import { useCase } from '../view/state'
import { communityName } from './names'
import { t } from './words'

/** A draft answer that is under review in its unit. An approver can approve it, edit it or send it back. */
const { order, draft } = defineProps<{ order: OrderView; draft: NonNullable<OrderView['draft']> }>()

const { confirmStep } = useCase()
const bar = useBar()
const colleagues = draft.community ? undefined : useQuery(() => '/department/colleagues').data
const author = computed(() => {
  if (draft.community) return communityName(draft.community)
  return colleagues?.value?.items.find(({ account_id: id }) => id === draft.by)?.name ?? t.colleague
})
const mayApprove = computed(() => allows(order, 'approve_draft'))
const { result_id } = draft

const approval = useForm({ draft: `approve ${result_id}`, initial: { isEdited: false, text: draft.text } })
const approvalComponent = ref<{ submit(): Promise<void> }>()
const submitApproval = () => void approvalComponent.value?.submit()

async function approve() {
  const { isEdited, text } = approval.values
  const body = { result_id, text: isEdited ? text.trim() : null }
  await approval.post(url('/department/orders/{order_id}/draft/approval', order), body)
  confirmStep(t.approved)
}

const isSendingBack = ref(false)
const refusal = useForm({ draft: `send-back ${result_id}`, initial: { reason: '' } })

async function sendBack() {
  const body = { result_id, reason: refusal.values.reason.trim() }
  await refusal.post(url('/department/orders/{order_id}/draft/return', order), body)
  isSendingBack.value = false
  confirmStep(t.sentBackNow)
}

useKeys(() =>
  mayApprove.value && !bar?.openForms.value
    ? [
        { keys: ['y'], name: () => t.approve, handler: submitApproval },
        { keys: ['n'], name: () => t.sendBack, handler: () => (isSendingBack.value = true) },
      ]
    : [],
)
</script>

<template>
  <section class="stack unprinted" :aria-label="t.answerOf(author)">
    <h2>{{ t.answerOf(author) }}</h2>
    <p v-if="draft.reason" class="words" role="status">
      <strong>{{ t.sentBack }}{{ draft.reason }}</strong>
    </p>
    <p v-else class="soft">{{ mayApprove ? '' : t.waits }}{{ t.unseen }}</p>
    <AppForm ref="approvalComponent" class="draft" :form="approval" :action="approve">
      <TextField
        v-if="mayApprove && approval.values.isEdited"
        id="draft-text"
        v-model="approval.values.text"
        name="text"
        :label="t.answer"
        rows="5"
        v-bind="ApproveDraftLimits.text"
        required
      />
      <p v-else class="words">{{ draft.text }}</p>
      <p class="soft">
        {{ t.submitted(formatDateTime(draft.at)) }} ·
        {{ describeContact(draft.contact_channel, formatDateTime(draft.contact_at)) }} {{ draft.contact_note }}
      </p>
      <p v-if="mayApprove && !approval.values.isEdited">
        <button type="button" class="button" @click="approval.values.isEdited = true">{{ t.edit }}</button>
      </p>
    </AppForm>
    <BarButtons v-if="mayApprove" v-slot="{ main }" rank="review">
      <button type="button" class="button" :class="{ main }" :disabled="approval.busy" @click="submitApproval">
        {{ t.approve }}
        <KeyCap v-if="bar" of="y" />
      </button>
      <button type="button" class="button" @click="isSendingBack = true">
        {{ t.sendBack }}
        <KeyCap v-if="bar" of="n" />
      </button>
    </BarButtons>
    <BarForm v-if="isSendingBack && mayApprove">
      <AppForm :form="refusal" :action="sendBack" :submit-label="t.sendBack" @cancel="isSendingBack = false">
        <TextField
          id="draft-reason"
          v-model="refusal.values.reason"
          name="reason"
          :label="t.reason"
          rows="2"
          :maxlength="SendDraftBackLimits.reason.maxlength"
          :hint="t.reasonReaders"
          required
        />
      </AppForm>
    </BarForm>
  </section>
</template>

<style scoped>
.draft {
  gap: var(--gap-2);
  max-width: none;
  padding: var(--gap-4);
  border: 1px solid var(--line);
  border-radius: var(--rounder);
}
.words {
  white-space: pre-wrap;
  overflow-wrap: anywhere;
}
</style>
