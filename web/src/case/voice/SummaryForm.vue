<script setup lang="ts">
import { computed } from 'vue'
import { AddTextLimits } from '../../api/lengths'
import { url } from '../../api/routes'
import { allows } from '../../api/steps'
import type { CaseView } from '../../api/types'
import AppForm from '../../forms/AppForm.vue'
import { FieldErrors, useForm } from '../../forms/form'
import TextField from '../../forms/TextField.vue'
import { useStepTaken } from '../../steps/taken'
import { t } from './words'

/** Asks staff for a written summary of a report's recordings, until there is one. */
const props = defineProps<{ view: CaseView }>()
const emit = defineEmits<{ done: [] }>()
const reportStep = useStepTaken()

const needsSummary = computed(
  () =>
    !props.view.mine &&
    allows(props.view, 'add_text') &&
    !props.view.additions?.some(({ role }) => role !== 'reporter'),
)
const form = useForm({ draft: `heard ${props.view.case_id}`, initial: { text: '' } })

async function save() {
  const text = form.values.text.trim()
  if (!text) throw new FieldErrors({ text: t.needsLine })
  await form.post(url('/cases/{case_id}/additions', props.view), { text })
  reportStep()
  emit('done')
}
</script>

<template>
  <AppForm v-if="needsSummary" :form="form" :action="save" :submit-label="t.save" secondary class="unprinted">
    <TextField
      v-model="form.values.text"
      name="text"
      :label="t.line"
      :hint="view.confidential ? t.lineHowConfidential : t.lineHow"
      rows="2"
      v-bind="AddTextLimits.text"
    />
  </AppForm>
</template>
