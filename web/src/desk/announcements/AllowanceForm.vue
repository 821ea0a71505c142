<script setup lang="ts">
import type { TextAllowance } from '../../api/types'
import AppForm from '../../forms/AppForm.vue'
import { useForm } from '../../forms/form'
import TextField from '../../forms/TextField.vue'
import { t } from './words'

/** Changes a community's monthly allowance of text messages. */
const { allowance } = defineProps<{ allowance: TextAllowance }>()
const emit = defineEmits<{ saved: [] }>()
const form = useForm({
  draft: `text-allowance ${allowance.community}`,
  initial: () => ({ monthly_texts: allowance.monthly_texts }),
})

async function save() {
  await form.post('/announcements/allowances', { community: allowance.community, ...form.values })
  emit('saved')
}
</script>

<template>
  <AppForm :form="form" :action="save" :submit-label="t.save">
    <TextField
      v-model="form.values.monthly_texts"
      name="monthly_texts"
      :label="t.monthlyTexts"
      type="number"
      min="0"
      required
    />
  </AppForm>
</template>
