<script setup lang="ts">
import { ReportCentreProgressLimits, ReportProgressLimits } from '../../api/lengths'
import { url } from '../../api/routes'
import AppForm from '../../forms/AppForm.vue'
import { useForm } from '../../forms/form'
import TextField from '../../forms/TextField.vue'
import { useStepTaken } from '../../steps/taken'
import { t } from './words'

/** Reports progress on a department's order or, without `orderId`, on a case that is with the guidance centre. */
const { caseId, orderId } = defineProps<{ caseId: string; orderId?: string }>()
const reportStep = useStepTaken()
const form = useForm({ draft: `progress ${orderId ?? caseId}`, initial: { text: '' } })
const limits = orderId ? ReportProgressLimits : ReportCentreProgressLimits

async function reportProgress() {
  const body = { text: form.values.text.trim() }
  if (orderId) await form.post(url('/department/orders/{order_id}/progress', { order_id: orderId }), body)
  else await form.post(url('/cases/{case_id}/supervision/progress', { case_id: caseId }), body)
  reportStep()
}
</script>

<template>
  <AppForm :form="form" :action="reportProgress" :submit-label="t.report" secondary class="unprinted">
    <TextField
      :id="orderId ? 'progress' : 'centre-progress'"
      v-model="form.values.text"
      name="text"
      :label="t.newProgress"
      rows="2"
      v-bind="limits.text"
      required
    />
  </AppForm>
</template>
