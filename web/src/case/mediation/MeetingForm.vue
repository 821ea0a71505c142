<script setup lang="ts">
import { RecordMediationMeetingLimits } from '../../api/lengths'
import { url } from '../../api/routes'
import AppForm from '../../forms/AppForm.vue'
import { useForm } from '../../forms/form'
import TextField from '../../forms/TextField.vue'
import { localDay } from '../../time/calendar'
import ViolenceField from '../proceedings/ViolenceField.vue'
import { t } from './words'

const props = defineProps<{ caseId: string }>()
const emit = defineEmits<{ done: []; cancel: [] }>()

const form = useForm({
  draft: `mediation-meeting ${props.caseId}`,
  initial: { on: localDay(0), text: '', violence: false as boolean | null },
})
const { values } = form

async function save() {
  await form.post(url('/cases/{case_id}/mediation/meetings', { case_id: props.caseId }), {
    ...values,
    violence: !!values.violence,
  })
  emit('done')
}
</script>

<template>
  <AppForm :form="form" :action="save" :submit-label="t.save" @cancel="emit('cancel')">
    <TextField v-model="values.on" name="on" type="date" :label="t.metOn" :max="localDay(0)" required />
    <TextField
      v-model="values.text"
      name="text"
      :label="t.minutes"
      rows="4"
      v-bind="RecordMediationMeetingLimits.text"
      :readers="values.violence ? 'centre' : RecordMediationMeetingLimits.text.readers"
      required
    />
    <ViolenceField v-model="values.violence" />
  </AppForm>
</template>
