<script setup lang="ts">
import { ref, shallowRef, watch } from 'vue'
import type { TableMatch } from '../../../api/types'
import FileButton from '../../../forms/FileButton.vue'
import ErrorMessage from '../../../ui/ErrorMessage.vue'
import ColumnChoice from './ColumnChoice.vue'
import { isRunning, isSettled, type ImportSource } from './source'
import { t } from './words'

/**
 * The steps of every import: file, sheet, columns. Each choice emits `check`. The default slot has the preview and the
 * import button, and appears once nothing is left to choose; the slot `urgent` is above the columns. A
 * running `job` shows its progress.
 */
const props = defineProps<{
  label: string
  hint: string
  fieldNames: Record<string, string>
  source: ImportSource | undefined
  match: TableMatch | null | undefined
  job?: { state: string; rows?: number; handled?: number } | undefined
  columnsTitle?: string
  busy: boolean
  error: string
}>()
const emit = defineEmits<{ check: [source: ImportSource] }>()

/** The latest match stays during a check and after a refusal, so that another choice can be made. */
const shown = shallowRef(props.match)
watch(
  () => props.match,
  match => (shown.value = match ?? shown.value),
)
const fileError = ref('')

async function onFileChange(event: Event) {
  const input = event.target as HTMLInputElement
  const picked = input.files?.[0]
  if (!picked) return
  // Copy the file, so that saving it again cannot change it between the check and the import.
  const bytes = await picked.arrayBuffer().catch(() => null)
  // Clear the input, so that the same file can be chosen again after it is corrected.
  input.value = ''
  fileError.value = bytes ? '' : t.unreadable
  if (!bytes) return
  shown.value = undefined
  emit('check', { file: new File([bytes], picked.name, { lastModified: picked.lastModified }), columns: {} })
}
</script>

<template>
  <section class="flow">
    <div class="field">
      <span id="sheet-label" class="label">{{ label }}</span>
      <FileButton
        id="sheet"
        :file="source?.file"
        :disabled="busy"
        aria-labelledby="sheet-label"
        aria-describedby="sheet-how"
        @change="onFileChange"
      />
      <p id="sheet-how" class="soft">{{ hint }}</p>
    </div>
    <slot name="urgent" />
    <ColumnChoice
      v-if="source && shown"
      :source="source"
      :match="shown"
      :field-names="fieldNames"
      :title="columnsTitle"
      :busy="busy"
      @check="emit('check', $event)"
    />
    <ErrorMessage :error="fileError || error" />
    <slot v-if="isSettled(match)" />
    <div v-if="job && isRunning(job.state)">
      <p role="status">{{ t.states[job.state] }}</p>
      <progress :value="job.rows ? job.handled : undefined" :max="job.rows || 1" :aria-label="t.states[job.state]" />
      <p class="soft">{{ job.rows ? t.handled(job.handled ?? 0, job.rows) + ' · ' : '' }}{{ t.leave }}</p>
    </div>
    <p v-else-if="busy" class="soft" role="status">{{ t.working }}</p>
  </section>
</template>

<style scoped>
.flow {
  display: grid;
  gap: var(--gap-4);

  grid-template-columns: minmax(0, 1fr);
  overflow-wrap: anywhere;
}
progress {
  width: 100%;
  height: 0.5rem;
}
</style>
