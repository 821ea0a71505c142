<script setup lang="ts">
import { ConfirmPhoneLimits } from '../../api/lengths'
import AppForm from '../../forms/AppForm.vue'
import { useForm } from '../../forms/form'
import SelectField from '../../forms/SelectField.vue'
import TextField from '../../forms/TextField.vue'
import { t } from './words'

/** The guidance centre confirms that a changed number is the resident's own. */
const { personId } = defineProps<{ personId: string }>()
const emit = defineEmits<{ done: [] }>()

const form = useForm({
  draft: `confirm-phone ${personId}`,
  tabOnly: true,
  initial: { phone: '', checked: 'at_centre' as keyof typeof t.checks },
})
const { values } = form

async function confirmNumber() {
  await form.post('/phones/confirmations', { ...values, person_id: personId })
  form.reset()
  emit('done')
}
</script>

<template>
  <AppForm :form="form" :action="confirmNumber" :submit-label="t.confirm">
    <p>{{ t.how }}</p>
    <TextField
      v-model="values.phone"
      name="phone"
      :label="t.phone"
      type="tel"
      required
      v-bind="ConfirmPhoneLimits.phone"
    />
    <SelectField v-model="values.checked" name="checked" :label="t.checked" :options="t.checks" />
  </AppForm>
</template>
