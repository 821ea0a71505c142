<script setup lang="ts">
import { onScopeDispose, ref } from 'vue'
import { useAction } from '../../api/action'
import { canDownload } from '../../lib/capabilities'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import KeyCap from '../../ui/KeyCap.vue'
import { useKeys } from '../../ui/keys'
import type { TableFilters } from './address'
import { t } from './words'

/** Exports the selected cases, or else the whole view, and shows its progress. */
const props = defineProps<{ filters: TableFilters; selected: string[] }>()
const exporting = useAction()
const progress = ref({ done: 0, all: 0 })
const notice = ref('')
let controller = new AbortController()

const start = () =>
  exporting.run(async () => {
    const source = props.selected.length ? props.selected : props.filters
    controller = new AbortController()
    progress.value = { done: 0, all: 0 }
    notice.value = ''
    const { exportCases } = await import('./exporting')
    const rows = await exportCases(source, (done, all) => (progress.value = { done, all }), controller.signal)
    notice.value = rows === null ? t.stopped : t.exported(rows)
  })
const stop = () => controller.abort()
onScopeDispose(stop)
if (canDownload) useKeys([{ keys: ['e'], name: () => t.export, handler: () => void start() }])
</script>

<template>
  <div class="export wrap">
    <ErrorMessage :error="exporting.error" />
    <template v-if="exporting.busy">
      <progress :aria-label="t.export" :max="progress.all || 1" :value="progress.done" />
      <span>{{ t.exporting(progress.done, progress.all) }}</span>
      <button type="button" class="button" @click="stop">{{ t.stop }}</button>
    </template>
    <span role="status">{{ notice }}</span>
    <span v-if="!canDownload" class="soft">{{ t.exportInBrowser }}</span>
    <button v-else-if="!exporting.busy" type="button" class="button" @click="start">
      {{ selected.length ? t.exportSelected : t.export }}
      <KeyCap of="e" />
    </button>
  </div>
</template>

<style scoped>
.export {
  margin-left: auto;
  font-variant-numeric: tabular-nums;
}
</style>
