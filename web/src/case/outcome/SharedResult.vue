<script setup lang="ts">
import { ShareResultLimits } from '../../api/lengths'
import { url } from '../../api/routes'
import AppForm from '../../forms/AppForm.vue'
import { useForm } from '../../forms/form'
import TextField from '../../forms/TextField.vue'
import { useStepTaken } from '../../steps/taken'
import { t } from './words'

/** The form for the result that the reporters of merged cases read. */
const props = defineProps<{ caseId: string; text: string }>()
const reportStep = useStepTaken()

const form = useForm({ draft: `share ${props.caseId}`, initial: () => ({ text: props.text }) })

async function save() {
  await form.post(url('/cases/{case_id}/shared-result', { case_id: props.caseId }), form.values)
  reportStep()
}
</script>

<template>
  <details class="fold unprinted">
    <summary>{{ text ? [t.share, text].join(' · ') : t.share }}</summary>
    <AppForm :form="form" :action="save" :submit-label="t.save">
      <TextField
        id="shared-result"
        v-model="form.values.text"
        name="text"
        :label="t.share"
        :hint="t.shareHow"
        rows="2"
        v-bind="ShareResultLimits.text"
        required
      />
    </AppForm>
  </details>
</template>
