<script setup lang="ts">
import { onScopeDispose, ref, watch } from 'vue'
import { useAction } from '../../api/action'
import { api, saveFrom } from '../../api/client'
import { pollJob } from '../../api/poll'
import { href, url, type Query } from '../../api/routes'
import { canDownload } from '../../lib/capabilities'
import { loadLocal, saveLocal } from '../../storage/store'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import KeyCap from '../../ui/KeyCap.vue'
import { useKeys } from '../../ui/keys'
import Sheet from '../../ui/Sheet.vue'
import { inChinese } from '../../words/words'
import type { TableFilters } from './address'
import ExportColumns from './ExportColumns.vue'
import { toRequestBody } from './filterState'
import { t } from './words'

/** Exports the selected cases, or else the whole view. */
const props = defineProps<{ filters: TableFilters; selected: string[] }>()
const exporting = useAction()
const notice = ref('')
let controller = new AbortController()

const STORED_AS = 'export-columns'
const columns = ref<string[]>()
const isChoosing = ref(false)
void loadLocal<string[]>(STORED_AS).then(stored => (columns.value = stored))
watch(isChoosing, () => saveLocal(STORED_AS, columns.value && [...columns.value]))

/** Save the export as a file, and return what to tell the user. Throws: Problem, Unreachable, Error. */
async function exportCases(signal: AbortSignal): Promise<string> {
  if (columns.value?.length === 0) throw new Error(t.noColumnChosen)
  const view = props.selected.length ? { case_ids: props.selected } : toRequestBody(props.filters)
  const { export_id } = await api.post('/exports', { ...view, language: inChinese() ? 'zh' : 'en' })
  const read = () => api.get(url('/exports/{export_id}', { export_id }))
  const job = await pollJob(await read(), read, { isRunning: each => each.state === 'queued', signal })
  if (signal.aborted) return t.stopped
  if (job.state === 'too_large') throw new Error(t.tooMany(job.rows - 1))
  // Let the browser download the file: it shows progress, and continues if the user leaves the page.
  saveFrom(
    href(url('/exports/{export_id}/file', job, { columns: columns.value } as Query<'/exports/{export_id}/file'>)),
  )
  return t.exported(job.rows)
}

const start = () =>
  exporting.run(async () => {
    controller = new AbortController()
    notice.value = ''
    notice.value = await exportCases(controller.signal)
  })
const stop = () => controller.abort()
onScopeDispose(stop)
if (canDownload) useKeys([{ keys: ['e'], name: () => t.export, handler: () => void start() }])
</script>

<template>
  <div class="export wrap">
    <ErrorMessage :error="exporting.error" />
    <template v-if="exporting.busy">
      <progress :aria-label="t.export" />
      <span>{{ t.exporting }}</span>
      <button type="button" class="button" @click="stop">{{ t.stop }}</button>
    </template>
    <span role="status">{{ notice }}</span>
    <span v-if="!canDownload" class="soft">{{ t.exportInBrowser }}</span>
    <template v-else-if="!exporting.busy">
      <button type="button" class="button plain" @click="isChoosing = true">{{ t.chooseColumns }}</button>
      <button type="button" class="button" @click="start">
        {{ selected.length ? t.exportSelected : t.export }}
        <KeyCap of="e" />
      </button>
    </template>
    <Sheet v-model="isChoosing" :title="t.chooseColumns"><ExportColumns v-model="columns" /></Sheet>
  </div>
</template>

<style scoped>
.export {
  margin-left: auto;
  font-variant-numeric: tabular-nums;
}
</style>
