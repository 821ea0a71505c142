<script setup lang="ts">
import { computed, ref, shallowRef, watch } from 'vue'
import type { MatchedColumn, TableMatch } from '../../../api/types'
import SelectField from '../../../forms/SelectField.vue'
import ErrorMessage from '../../../ui/ErrorMessage.vue'
import { isSettled, withColumn, type ImportSource } from './source'
import { t } from './words'

/**
 * The steps of every import: file, sheet, columns. Each choice emits `check`. The default slot has the preview and the
 * import button, and appears once nothing is left to choose; `urgent` stands above the columns.
 */
const props = defineProps<{
  label: string
  hint: string
  fieldNames: Record<string, string>
  source: ImportSource | undefined
  match: TableMatch | null | undefined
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
const sheet = computed(() => props.source?.sheet ?? shown.value?.sheet ?? -1)
const nameOfField = (field: string): string => props.fieldNames[field] ?? t.notes[field] ?? field
const fieldOf = ({ heading, field }: MatchedColumn): string =>
  Object.entries(props.source?.columns ?? {}).find(([, chosen]) => chosen === heading)?.[0] ?? field ?? ''
const needsReview = computed(
  () =>
    !isSettled(shown.value) ||
    Object.keys(props.source?.columns ?? {}).length > 0 ||
    !!shown.value?.columns.some(each => !each.field),
)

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
      <label class="picker">
        <input
          id="sheet"
          class="unseen"
          type="file"
          :disabled="busy"
          aria-labelledby="sheet-label"
          aria-describedby="sheet-how"
          @change="onFileChange"
        />
        <span class="button">{{ source ? t.chooseAgain : t.choose }}</span>
        <strong v-if="source">{{ source.file.name }}</strong>
      </label>
      <p id="sheet-how" class="soft">{{ hint }}</p>
    </div>
    <slot name="urgent" />
    <template v-if="source && shown">
      <SelectField
        v-if="shown.sheets.length > 1"
        :model-value="sheet"
        :label="t.sheet"
        :hint="t.sheetHow(shown.sheets.length)"
        :disabled="busy"
        @update:model-value="emit('check', { file: source.file, sheet: $event, columns: {} })"
      >
        <option :value="-1" disabled>{{ t.chooseSheet }}</option>
        <option v-for="(name, index) in shown.sheets" :key="index" :value="index">
          {{ name || t.unnamedSheet(index + 1) }}
        </option>
      </SelectField>
      <template v-if="sheet === shown.sheet">
        <p v-if="shown.missing.length" class="fault" role="alert">{{ t.missing(shown.missing.map(nameOfField)) }}</p>
        <details :open="needsReview">
          <summary>{{ t.columns }}</summary>
          <div class="columns">
            <SelectField
              v-for="(column, index) in shown.columns"
              :key="index"
              :model-value="fieldOf(column)"
              :label="column.heading"
              :disabled="busy"
              @update:model-value="emit('check', withColumn(source, shown, column, $event))"
            >
              <option value="">{{ t.unused }}</option>
              <option v-for="field in new Set([...shown.missing, ...shown.fields])" :key="field" :value="field">
                {{ nameOfField(field) }}
              </option>
            </SelectField>
          </div>
        </details>
      </template>
    </template>
    <ErrorMessage :error="fileError || error" />
    <slot v-if="isSettled(match)" />
    <p v-if="busy" class="soft" role="status">{{ t.working }}</p>
  </section>
</template>

<style scoped>
.flow {
  display: grid;
  gap: var(--gap-4);
  grid-column: 1 / -1;
  grid-template-columns: minmax(0, 1fr);
  overflow-wrap: anywhere;
}
.picker {
  position: relative;
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: var(--gap-3);
}
summary {
  padding: var(--gap-2) 0;
  cursor: pointer;
}
.columns {
  display: grid;
  align-items: end;
  gap: var(--gap-3);
  grid-template-columns: repeat(auto-fill, minmax(13rem, 1fr));
}
</style>
