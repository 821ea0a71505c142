<script setup lang="ts">
import { t as updates } from '../../care/updates/words'
import AppForm from '../../forms/AppForm.vue'
import { useForm } from '../../forms/form'
import { t } from './words'

/** Marks a flat as empty, or removes the mark. */
const props = defineProps<{ household: string; isVacant: boolean; residents: number }>()
const emit = defineEmits<{ changed: []; cancel: [] }>()

const form = useForm({ draft: false, initial: {} })

async function toggle() {
  await form.post('/homes/vacancy', { household: props.household, is_vacant: !props.isVacant })
  emit('changed')
}
</script>

<template>
  <AppForm
    :form="form"
    :action="toggle"
    :submit-label="isVacant ? t.unmarkVacant : t.markVacant"
    @cancel="emit('cancel')"
  >
    <h3>{{ isVacant ? t.unmarkVacant : t.markVacant }}</h3>
    <p v-if="residents" class="soft">{{ updates.stayOnRecord(residents) }}</p>
  </AppForm>
</template>
