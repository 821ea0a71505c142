<script setup lang="ts">
import { computed } from 'vue'
import { api } from '../../api/client'
import { useQuery } from '../../api/query'
import { url } from '../../api/routes'
import type { ConsultationView } from '../../api/types'
import AppForm from '../../forms/AppForm.vue'
import { useForm } from '../../forms/form'
import FormField from '../../forms/FormField.vue'
import { t } from './words'

/** A resident's form for answering a consultation. */
const props = defineProps<{ consultation: ConsultationView }>()
const emit = defineEmits<{ answered: [] }>()
const answersQuery = useQuery(() => url('/consultations/{consultation_id}/answers', props.consultation))
const savedOption = computed(() => answersQuery.data.value?.items[0]?.option ?? null)
const form = useForm({ draft: false, initial: () => ({ option: savedOption.value }), keepValues: true })
const isSaved = computed(() => savedOption.value !== null && savedOption.value === form.values.option)

async function sendAnswer() {
  const path = url('/consultations/{consultation_id}/answers', props.consultation)
  // A later answer replaces an earlier one, so a changed option is a new command.
  await api
    .post(path, { option: form.values.option! })
    .finally(() => answersQuery.refresh().then(() => emit('answered')))
}
</script>

<template>
  <AppForm class="card" :form="form" :action="sendAnswer" :submit-label="isSaved ? undefined : t.send">
    <FormField name="option" :label="t.choose" group>
      <div class="choice">
        <label v-for="(option, index) in consultation.options" :key="index">
          <input v-model="form.values.option" class="unseen" type="radio" name="option" required :value="index" />
          <span class="button">{{ option.text }}</span>
        </label>
      </div>
    </FormField>
    <p v-if="isSaved" role="status">{{ t.answered }}</p>
  </AppForm>
</template>
