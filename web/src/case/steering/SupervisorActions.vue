<script setup lang="ts">
import { computed, ref } from 'vue'
import { useAction } from '../../api/action'
import { api } from '../../api/client'
import { SuperviseOrderLimits } from '../../api/lengths'
import { useQuery } from '../../api/query'
import { url } from '../../api/routes'
import { allows } from '../../api/steps'
import type { CaseView, OrderView } from '../../api/types'
import AppForm from '../../forms/AppForm.vue'
import { FieldErrors, useForm } from '../../forms/form'
import TextField from '../../forms/TextField.vue'
import { hasRole } from '../../session/session'
import { usePrivacyWarning } from '../../steps/privacyWarning'
import { localDay } from '../../time/calendar'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import KeyCap from '../../ui/KeyCap.vue'
import { useKeys } from '../../ui/keys'
import { useBar } from '../bar/bar'
import BarButtons from '../bar/BarButtons.vue'
import BarForm from '../bar/BarForm.vue'
import type { Names } from '../names'
import DutyPhone from './DutyPhone.vue'
import { dutyUnitCode } from './dutyUnit'
import { isOpen } from './marks'
import { t } from './words'

/** Lets a dispatcher or inspector call, urge or supervise the departments working on a case. */
const props = defineProps<{ view: CaseView; order: OrderView | undefined; names: Names }>()
const emit = defineEmits<{ done: [] }>()

const openParts = computed(() =>
  (props.order?.parts ?? []).filter(part => isOpen(props.order!) && part.state === 'open'),
)
const dutyPhones = useQuery(() => '/duty-phones').data
const canUrge = computed(() => allows(props.view, 'urge'))
const hasEnded = computed(() => ['closed', 'archived', 'merged', 'refused', 'cancelled'].includes(props.view.state))
const caseSupervisions = useQuery(() => url('/cases/{case_id}/supervision', { case_id: props.view.case_id }), {
  canWait: true,
}).data
const supervision = computed(
  () => props.order?.supervision ?? caseSupervisions.value?.items.find(item => item.at_centre),
)
const hasBar = !!useBar()
const hasUrged = ref(false)
const form = useForm({
  draft: `supervision ${props.view.case_id}`,
  initial: () => ({
    text: supervision.value?.text ?? '',
    instructed_by: supervision.value?.instructed_by ?? '',
    due_on: supervision.value?.due_on ?? '',
    isWriting: false,
  }),
})
const { values } = form
const sending = useAction()
const checkPrivacy = usePrivacyWarning()
useKeys([{ keys: ['u'], name: () => t.urge, handler: () => void sending.run(urge) }])

async function urge() {
  if (!canUrge.value) return
  await api.post(url('/cases/{case_id}/urging', props.view), {})
  hasUrged.value = true
  emit('done')
}

async function endSupervision() {
  if (!confirm(t.endSure)) return
  if (props.order) await api.post(url('/orders/{order_id}/supervision/end', props.order), {})
  else await api.post(url('/cases/{case_id}/supervision/end', props.view), {})
  emit('done')
}

async function supervise() {
  const body = { text: values.text.trim(), instructed_by: values.instructed_by.trim(), due_on: values.due_on }
  // Departments read the instruction, so it must not identify a confidential reporter.
  const warning = props.view.confidential && checkPrivacy(`${body.instructed_by} ${body.text}`.trim(), props.view)
  if (warning) throw new FieldErrors({ text: warning })
  if (props.order) await form.post(url('/orders/{order_id}/supervision', props.order), body)
  else await form.post(url('/cases/{case_id}/supervision', props.view), body)
  emit('done')
}
</script>

<template>
  <div v-if="!hasEnded || supervision" class="steer unprinted">
    <DutyPhone
      v-for="part in openParts"
      :key="dutyUnitCode(part.department, order!.community)"
      :phones="dutyPhones"
      :unit="dutyUnitCode(part.department, order!.community)"
      :name="names.department(part.department, order!.offered_at)"
      :editable="hasRole('dispatcher')"
    />
    <BarForm v-if="values.isWriting">
      <AppForm
        :form="form"
        :action="supervise"
        :submit-label="supervision ? t.save : t.start"
        @cancel="values.isWriting = false"
      >
        <TextField
          id="instruction"
          v-model="values.text"
          :label="t.instruction"
          rows="3"
          v-bind="SuperviseOrderLimits.text"
          name="text"
          required
        />
        <TextField
          v-model="values.instructed_by"
          :label="t.instructedBy"
          :hint="t.instructedByHow"
          v-bind="SuperviseOrderLimits.instructed_by"
          name="instructed_by"
        />
        <TextField
          id="supervised-until"
          v-model="values.due_on"
          :label="t.dueOn"
          type="date"
          :min="localDay()"
          name="due_on"
          required
        />
      </AppForm>
    </BarForm>
    <BarButtons v-else v-slot="{ main }" :rank="canUrge && hasBar ? 'fallback' : 'none'">
      <button
        v-if="canUrge"
        type="button"
        class="button"
        :class="{ main }"
        :disabled="sending.busy"
        @click="sending.run(urge)"
      >
        {{ t.urge }}
        <KeyCap of="u" />
      </button>
      <button v-if="!hasEnded" type="button" class="button" @click="values.isWriting = true">
        {{ supervision ? t.change : t.supervise }}
      </button>
      <button
        v-if="supervision"
        type="button"
        class="button"
        :disabled="sending.busy"
        @click="sending.run(endSupervision)"
      >
        {{ t.end }}
      </button>
      <ErrorMessage v-if="sending.error" class="said" :error="sending.error" />
      <p v-else-if="hasUrged" class="soft said" role="status">{{ openParts.length ? t.urgedNow : t.urgedCentre }}</p>
    </BarButtons>
  </div>
</template>

<style scoped>
.steer {
  display: grid;
  gap: var(--gap-2);
}
.said {
  align-self: center;
}
.steer:empty {
  display: none;
}
</style>
