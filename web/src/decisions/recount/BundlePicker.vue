<script setup lang="ts">
import AppForm from '../../forms/AppForm.vue'
import { useForm } from '../../forms/form'
import TextField from '../../forms/TextField.vue'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import { t } from './words'

/** Picks the bundle to recount: a local file, or a vote's URL. */
defineProps<{ error: string }>()
const emit = defineEmits<{ file: [file: File]; address: [address: string] }>()
const form = useForm({ draft: false, initial: { address: '' }, keepValues: true })

function onFileChange({ target }: Event) {
  const [file] = (target as HTMLInputElement).files ?? []
  if (file) emit('file', file)
}
</script>

<template>
  <div class="choose">
    <h1>{{ t.title }}</h1>
    <p>{{ t.how }}</p>
    <ErrorMessage :error="error" />
    <label class="file">
      <input class="unseen" type="file" accept=".json,application/json" @change="onFileChange" />
      <span class="button main">{{ t.chooseFile }}</span>
    </label>
    <AppForm :form="form" :action="() => emit('address', form.values.address)" :submit-label="t.fetch" secondary>
      <TextField
        id="address"
        v-model="form.values.address"
        :label="t.orAddress"
        autocapitalize="off"
        spellcheck="false"
        required
      />
    </AppForm>
  </div>
</template>

<style scoped>
.choose {
  display: grid;
  gap: var(--gap-4);
  max-width: 32rem;
  margin: 0 auto;
}
.file .button {
  width: 100%;
}
form {
  margin-top: var(--gap-4);
}
</style>
