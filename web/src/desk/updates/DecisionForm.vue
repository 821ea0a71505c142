<script setup lang="ts">
import { DeclineRegisterUpdateLimits } from '../../api/lengths'
import { url } from '../../api/routes'
import type { RegisterUpdateReceipt, RegisterUpdateView } from '../../api/types'
import HouseholdPicker from '../../care/round/HouseholdPicker.vue'
import UpdateFields from '../../care/updates/UpdateFields.vue'
import { checkValues, toDetails, toValues, UNSAVED } from '../../care/updates/updates'
import { t } from '../../care/updates/words'
import AppForm from '../../forms/AppForm.vue'
import { useForm } from '../../forms/form'
import TextField from '../../forms/TextField.vue'

/** Corrects, declines or undoes an update, with a reason. */
const { update, step } = defineProps<{ update: RegisterUpdateView; step: 'correct' | 'decline' | 'undo' }>()
const emit = defineEmits<{ done: [receipt: RegisterUpdateReceipt]; cancel: [] }>()

const form = useForm({
  draft: `register-update ${step} ${update.update_id}`,
  tabOnly: true,
  unsaved: UNSAVED,
  initial: { ...toValues(update.details), household: update.details.household, reason: '' },
})
const { values } = form
/** Whether this answers a question from the register. That is not a correction, so it needs no reason. */
const isAnswer = step === 'correct' && !!update.is_question

function post() {
  const { reason, household, ...fields } = values
  if (step === 'decline') return form.post(url('/register-updates/{update_id}/refusal', update), { reason })
  if (step === 'undo') return form.post(url('/register-updates/{update_id}/reversal', update), { reason })
  checkValues(fields)
  return form.post(url('/register-updates/{update_id}/confirmation', update), {
    reason: isAnswer ? null : reason,
    details: toDetails(fields, household),
  })
}
const send = async () => emit('done', await post())
</script>

<template>
  <AppForm
    :form="form"
    :action="send"
    :submit-label="isAnswer ? t.enter : step === 'correct' ? t.confirmCorrected : t[step]"
    @cancel="emit('cancel')"
  >
    <template v-if="step === 'correct'">
      <HouseholdPicker
        v-if="!isAnswer"
        :model-value="values.household"
        @update:model-value="values.household = $event ?? values.household"
      />
      <UpdateFields :model-value="values" :household="values.household" :is-kind-fixed="isAnswer" />
    </template>
    <p v-if="step === 'undo'">{{ t.undoHow }}</p>
    <TextField
      v-if="!isAnswer"
      v-model="values.reason"
      name="reason"
      :label="t.reason"
      :hint="t.reasonHow"
      v-bind="DeclineRegisterUpdateLimits.reason"
      required
    />
  </AppForm>
</template>
