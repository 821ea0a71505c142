<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import SelectField from '../../forms/SelectField.vue'
import TextField from '../../forms/TextField.vue'
import { hasRole } from '../../session/session'
import Sheet from '../../ui/Sheet.vue'
import { defaultColumns, headingOf, sourceLabels, type Column, type Source } from './columns'
import { parseHeadings, suggestSource } from './headings'
import { t } from './words'

/** Chooses and orders a list's columns, by hand or from a pasted heading row. */
const columns = defineModel<Column[]>({ required: true })
const isOpen = ref(false)
const pasted = ref('')
watch(pasted, text => {
  if (text.trim()) columns.value = parseHeadings(text)
})
watch(isOpen, () => (pasted.value = ''))

/** Only clerks may read applications. */
const offered = computed(
  () =>
    Object.fromEntries(
      Object.entries(sourceLabels()).filter(([source]) => source !== 'approved' || hasRole('clerk')),
    ) as Record<Source, string>,
)
const labelOf = (column: Column) => headingOf(column) || t.leaveEmpty
const suggestionFor = ({ source, heading }: Column) => (source ? '' : suggestSource(heading ?? ''))
const isChosen = (source: Source) => columns.value.some(each => each.source === source)
const moveUp = (index: number) => columns.value.splice(index - 1, 0, ...columns.value.splice(index, 1))
</script>

<template>
  <button type="button" class="button" @click="isOpen = true">{{ t.chooseColumns }}</button>
  <Sheet v-model="isOpen" :title="t.chooseColumns">
    <div class="stack">
      <TextField v-model="pasted" :label="t.paste" :hint="t.pasteHint" rows="2" autofocus />
      <ol>
        <li v-for="(column, index) in columns" :key="index">
          <span v-if="column.heading === undefined">{{ labelOf(column) }}</span>
          <SelectField v-else v-model="column.source" :label="labelOf(column)" :options="offered">
            <option value="">{{ t.leaveEmpty }}</option>
          </SelectField>
          <button
            type="button"
            class="button plain"
            :disabled="!index"
            :aria-label="t.moveUp(labelOf(column))"
            @click="moveUp(index)"
          >
            ↑
          </button>
          <button
            type="button"
            class="button plain"
            :aria-label="t.remove(labelOf(column))"
            @click="columns.splice(index, 1)"
          >
            ×
          </button>
          <button
            v-if="suggestionFor(column)"
            type="button"
            class="button plain"
            @click="column.source = suggestionFor(column)"
          >
            {{ t.fillWith(labelOf({ source: suggestionFor(column) })) }}
          </button>
        </li>
      </ol>
      <details class="fold">
        <summary>{{ t.addColumn }}</summary>
        <div class="wrap">
          <template v-for="(label, source) in offered" :key="source">
            <button v-if="!isChosen(source)" type="button" class="button" @click="columns.push({ source })">
              {{ label }}
            </button>
          </template>
        </div>
      </details>
      <div class="wrap buttons">
        <button type="button" class="button main" @click="isOpen = false">{{ t.done }}</button>
        <button type="button" class="button plain" @click="columns = defaultColumns()">{{ t.defaultColumns }}</button>
      </div>
    </div>
  </Sheet>
</template>

<style scoped>
.buttons {
  position: sticky;
  bottom: 0;
  padding: var(--gap-2) 0;
  background: var(--paper);
}
li {
  display: grid;
  align-items: center;
  padding: var(--gap-1) 0;
  border-top: 1px solid var(--line);
  grid-template-columns: minmax(0, 1fr) auto auto;
}
li > .field {
  align-items: center;
  grid-template-columns: minmax(0, 1fr) minmax(0, 1fr);
}
li > :disabled {
  visibility: hidden;
}
</style>
