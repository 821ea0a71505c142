<script setup lang="ts">
import { ref, shallowRef } from 'vue'
import { useAction } from '../../api/action'
import { api } from '../../api/client'
import type { CalendarView } from '../../api/types'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import { t } from './words'

/** Reads the State Council's notice, pasted or as a file, and publishes it once its changes have been seen. */
const emit = defineEmits<{ saved: [] }>()
const text = ref('')
const read = shallowRef<{ file: Blob; found: CalendarView }>()
const done = ref('')
const sending = useAction()

function send(file: Blob, isTrial: boolean): Promise<CalendarView> {
  const body = new FormData()
  body.append('dry_run', String(isTrial))
  body.append('file', file)
  return api.post('/calendar', body)
}

const preview = (file: Blob) =>
  sending.run(async () => {
    ;[read.value, done.value] = [undefined, '']
    read.value = { file, found: await send(file, true) }
  })

const noonOf = (day: string) => new Date(`${day}T12:00`)
const previewText = () => preview(new Blob([text.value]))

function previewFile(event: Event) {
  const input = event.target as HTMLInputElement
  const [file] = input.files ?? []
  if (file) void preview(file).then(() => (input.value = ''))
}

const publish = () =>
  sending.run(async () => {
    const { year } = await send(read.value!.file, false)
    ;[read.value, text.value, done.value] = [undefined, '', t.noticePublished(year)]
    emit('saved')
  })
</script>

<template>
  <div class="stack reading">
    <div class="field">
      <label for="notice">{{ t.notice }}</label>
      <textarea id="notice" v-model="text" class="input" rows="3" :placeholder="t.noticeHow" @input="read = undefined" />
    </div>
    <div><button type="button" class="button" :disabled="sending.busy || !text.trim()" @click="previewText">{{ t.readNotice }}</button></div>
    <div class="field">
      <label for="year-file">{{ t.yearFile }}</label>
      <input id="year-file" type="file" class="input" :disabled="sending.busy" aria-describedby="year-file-how" @change="previewFile">
      <p id="year-file-how" class="soft">{{ t.yearFileHow }}</p>
    </div>
    <ErrorMessage :error="sending.error" />
    <section v-if="read" class="stack" :aria-label="t.noticeChanges(read.found.year, read.found.changes?.length ?? 0)">
      <h3>{{ t.noticeChanges(read.found.year, read.found.changes?.length ?? 0) }}</h3>
      <p v-if="read.found.is_partial">{{ t.noticeIsPartial }}</p>
      <ul class="changes">
        <li v-for="{ day, works } in read.found.changes" :key="day">{{ t.changedDay(noonOf(day), works) }}</li>
      </ul>
      <div><button type="button" class="button main" :disabled="sending.busy" @click="publish">{{ t.publishNotice }}</button></div>
    </section>
    <p v-if="done" role="status">{{ done }}</p>
  </div>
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
