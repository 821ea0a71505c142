<script setup lang="ts">
import { computed } from 'vue'
import type { MatchedColumn, TableMatch } from '../../../api/types'
import SelectField from '../../../forms/SelectField.vue'
import { isSettled, withColumn, type ImportSource } from './source'
import { t } from './words'

/** Asks which sheet of a file to read, and which column is which. Each choice emits `check`. */
const props = defineProps<{
  source: ImportSource
  match: TableMatch
  fieldNames: Record<string, string>
  busy: boolean
  title?: string | undefined
}>()
const emit = defineEmits<{ check: [source: ImportSource] }>()

const sheet = computed(() => props.source.sheet ?? props.match.sheet ?? -1)
const nameOfField = (field: string): string => props.fieldNames[field] ?? t.notes[field] ?? field
const fieldOf = ({ heading, field }: MatchedColumn): string =>
  Object.entries(props.source.columns ?? {}).find(([, chosen]) => chosen === heading)?.[0] ?? field ?? ''
const needsReview = computed(
  () =>
    !isSettled(props.match) ||
    Object.keys(props.source.columns ?? {}).length > 0 ||
    props.match.columns.some(each => !each.field),
)
</script>

<template>
  <SelectField
    v-if="match.sheets.length > 1"
    :model-value="sheet"
    :label="t.sheet"
    :hint="t.sheetHow(match.sheets.length)"
    :disabled="busy"
    @update:model-value="emit('check', { file: source.file, sheet: $event, columns: {} })"
  >
    <option :value="-1" disabled>{{ t.chooseSheet }}</option>
    <option v-for="(name, index) in match.sheets" :key="index" :value="index">
      {{ name || t.unnamedSheet(index + 1) }}
    </option>
  </SelectField>
  <template v-if="sheet === match.sheet">
    <p v-if="match.missing.length" class="fault" role="alert">{{ t.missing(match.missing.map(nameOfField)) }}</p>
    <details v-if="match.columns.length" :open="needsReview">
      <summary>{{ title ?? t.columns }}</summary>
      <div class="columns">
        <SelectField
          v-for="(column, index) in match.columns"
          :key="index"
          :model-value="fieldOf(column)"
          :label="column.heading"
          :disabled="busy"
          @update:model-value="emit('check', withColumn(source, match, column, $event))"
        >
          <option value="">{{ t.unused }}</option>
          <option v-for="field in new Set([...match.missing, ...match.fields])" :key="field" :value="field">
            {{ nameOfField(field) }}
          </option>
        </SelectField>
      </div>
    </details>
  </template>
</template>

<style scoped>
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
