<script setup lang="ts">
import { ref, shallowRef } from 'vue'
import { useAction } from '../../api/action'
import { api, download } from '../../api/client'
import type { BulletinTemplate } from '../../api/types'
import FileButton from '../../forms/FileButton.vue'
import { formatFullDateTime } from '../../time/format'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import PageLayout from '../../ui/layout/PageLayout.vue'
import { inChinese, words } from '../../words/words'
import { t } from './words'

// Downloads and replaces the Word template of the bulletin.

const MAX_BYTES = 2 * 1024 * 1024
const template = shallowRef<BulletinTemplate>()
const status = ref('')
const action = useAction()

/** Run a step, and show the message that it returns. */
const run = (step: () => Promise<string | undefined>) =>
  action.run(
    async () => (status.value = (await step()) ?? ''),
    () => (status.value = ''),
  )

async function load(): Promise<undefined> {
  template.value = await api.get('/figures/bulletin-template')
}
void run(load)

async function saveCopy(): Promise<undefined> {
  await download('/figures/bulletin-template.docx', {}, `${t.title}.docx`)
}

async function upload(input: HTMLInputElement) {
  const file = input.files?.[0]
  // So that the same file can be chosen again once it is corrected.
  input.value = ''
  if (!file) return
  if (file.size > MAX_BYTES) throw new Error(t.tooLarge)
  status.value = t.checking
  const body = new FormData()
  body.append('file', file)
  template.value = await api.post('/figures/bulletin-template', body)
  return t.replaced
}

async function restore() {
  await saveCopy()
  await api.delete('/figures/bulletin-template')
  template.value = { uploaded_at: null }
  return t.restored
}
</script>

<template>
  <PageLayout :heading="t.title" narrow>
    <p>
      {{ t.how }}
      <a :href="`/public/manual/bulletin-template${inChinese() ? '.zh-CN' : ''}`" target="_blank">{{ t.manual }}</a>
    </p>
    <template v-if="template">
      <p>
        <strong>{{ template.uploaded_at ? t.own(formatFullDateTime(template.uploaded_at)) : t.builtIn }}</strong>
        {{ t.frozen }}
      </p>
      <div class="wrap">
        <button type="button" class="button" :disabled="action.busy" @click="run(saveCopy)">{{ t.download }}</button>
        <FileButton
          :label="t.upload"
          accept=".docx"
          :disabled="action.busy"
          @change="run(() => upload($event.target as HTMLInputElement))"
        />
        <button v-if="template.uploaded_at" type="button" class="button" :disabled="action.busy" @click="run(restore)">
          {{ t.restore }}
        </button>
      </div>
    </template>
    <p v-else-if="action.busy" class="soft">{{ words.loading }}</p>
    <div v-else>
      <button type="button" class="button" @click="run(load)">{{ words.tryAgain }}</button>
    </div>
    <ErrorMessage :error="action.error" />
    <p v-if="status" role="status">{{ status }}</p>
  </PageLayout>
</template>
