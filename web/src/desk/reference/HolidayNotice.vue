<script setup lang="ts">
import { ref, shallowRef } from 'vue'
import { api } from '../../api/client'
import type { CalendarView } from '../../api/types'
import AppForm from '../../forms/AppForm.vue'
import FileButton from '../../forms/FileButton.vue'
import { useForm } from '../../forms/form'
import FormField from '../../forms/FormField.vue'
import TextField from '../../forms/TextField.vue'
import { t } from './words'

/** Imports the State Council's holiday notice, pasted or as a file, with a preview before publishing. */
const emit = defineEmits<{ saved: [] }>()
const form = useForm({ draft: 'holiday-notice', initial: { text: '' } })
const preview = shallowRef<{ file: Blob; calendar: CalendarView; title: string }>()
const statusMessage = ref('')

function buildUpload(file: Blob, { dryRun }: { dryRun: boolean }): FormData {
  const body = new FormData()
  body.append('dry_run', String(dryRun))
  body.append('file', file)
  return body
}

async function loadPreview(file: Blob) {
  preview.value = undefined
  statusMessage.value = ''
  const calendar = await api.post('/calendar', buildUpload(file, { dryRun: true }))
  preview.value = { file, calendar, title: t.noticeChanges(calendar.year, calendar.changes?.length ?? 0) }
  // Returning false makes the form keep the text until it is published.
  return false
}

const previewText = () => loadPreview(new Blob([form.values.text]))

async function previewFile(event: Event) {
  const input = event.target as HTMLInputElement
  const [file] = input.files ?? []
  if (file) await form.submit(() => loadPreview(file))
  input.value = ''
}

async function publish() {
  const { year } = await form.post('/calendar', buildUpload(preview.value!.file, { dryRun: false }))
  preview.value = undefined
  statusMessage.value = t.noticePublished(year)
  emit('saved')
}
</script>

<template>
  <AppForm :form="form" :action="previewText" class="reading">
    <TextField
      id="notice"
      v-model="form.values.text"
      :label="t.notice"
      rows="3"
      :placeholder="t.noticeHow"
      required
      @input="preview = undefined"
    />
    <div>
      <button class="button" :disabled="form.busy">{{ t.readNotice }}</button>
    </div>
    <FormField id="year-file" v-slot="{ control }" :label="t.yearFile" :hint="t.yearFileHow">
      <FileButton v-bind="control" :disabled="form.busy" @change="previewFile" />
    </FormField>
    <section v-if="preview" class="stack" :aria-label="preview.title">
      <h3>{{ preview.title }}</h3>
      <p v-if="preview.calendar.is_partial">{{ t.noticeIsPartial }}</p>
      <ul class="changes">
        <li v-for="{ day, works } in preview.calendar.changes" :key="day">{{ t.changedDay(day, works) }}</li>
      </ul>
      <div>
        <button type="button" class="button main" :disabled="form.busy" @click="form.submit(publish)">
          {{ t.publishNotice }}
        </button>
      </div>
    </section>
    <p v-if="statusMessage" role="status">{{ statusMessage }}</p>
  </AppForm>
</template>

<style scoped>
.reading {
  padding-bottom: var(--gap-6);
  border-bottom: 1px solid var(--line);
}
.changes {
  columns: 18rem;
}
</style>
