<script setup lang="ts">
import { SaveOfficeLimits } from '../../api/lengths'
import { url } from '../../api/routes'
import type { PublicOffice } from '../../api/types'
import AppForm from '../../forms/AppForm.vue'
import { useForm } from '../../forms/form'
import TextField from '../../forms/TextField.vue'
import { t } from './words'

const { office } = defineProps<{ office: PublicOffice }>()
const emit = defineEmits<{ saved: [] }>()
const { code } = office
const form = useForm({
  draft: `office ${code}`,
  initial: () => ({ number: office.number, hours: office.hours, location: office.location }),
})
const { values } = form

async function save() {
  await form.post(url('/offices/{code}', { code }), values)
  emit('saved')
}
</script>

<template>
  <AppForm :form="form" :action="save" :submit-label="t.saveOffice">
    <TextField
      v-model="values.number"
      name="number"
      :label="t.officeNumber"
      type="tel"
      v-bind="SaveOfficeLimits.number"
    />
    <TextField
      v-model="values.hours"
      name="hours"
      :label="t.officeHours"
      v-bind="SaveOfficeLimits.hours"
      :placeholder="t.officeHoursHow"
    />
    <TextField v-model="values.location" name="location" :label="t.officeLocation" v-bind="SaveOfficeLimits.location" />
    <p class="soft">{{ t.officesHow }}</p>
  </AppForm>
</template>
