<script setup lang="ts">
import { t as updates } from '../../care/updates/words'
import AppForm from '../../forms/AppForm.vue'
import { useForm } from '../../forms/form'
import { t } from './words'

/** Asks before a flat in which people are registered is marked as empty. */
const props = defineProps<{ household: string; residents: number }>()
const emit = defineEmits<{ changed: []; cancel: [] }>()

const form = useForm({ draft: false, initial: {} })

async function mark() {
  await form.post('/homes/vacancy', { household: props.household, is_vacant: true })
  emit('changed')
}
</script>

<template>
  <AppForm :form="form" :action="mark" :submit-label="t.markVacant" @cancel="emit('cancel')">
    <h3>{{ t.markVacant }}</h3>
    <p class="soft">{{ updates.stayOnRecord(residents) }}</p>
  </AppForm>
</template>
