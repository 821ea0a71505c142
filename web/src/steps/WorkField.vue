<script setup lang="ts">
import { computed } from 'vue'
import { useQuery } from '../api/query'
import type { WorkItem } from '../api/types'
import { selectableCategories } from '../district/categories'
import { toCategoryItems } from '../pickers/items'
import { likelyCategories } from '../words/likely'
import { nameOf } from '../words/words'
import PickField from './PickField.vue'
import type { Concerns } from './schema'
import { t } from './words'
import { communityGrids, findConcernedGrid } from './work'

/** Edits a list of tasks for departments. Each task becomes a case. */
const props = defineProps<{ id: string; concerns: Concerns | undefined }>()
const items = defineModel<WorkItem[]>({ required: true })

const departments = useQuery(() => '/reference/departments').data
const categoryItems = computed(() =>
  toCategoryItems(selectableCategories.value, { departments: departments.value?.items }),
)
const departmentName = (category: string): string => categoryItems.value.find(({ key }) => key === category)?.hint ?? ''
const suggestCategories = (query: string): string[] => [
  ...categoryItems.value.filter(({ hint }) => hint.toLowerCase().includes(query)).map(({ key }) => key),
  ...likelyCategories(query, selectableCategories.value),
]

const updateTask = (position: number, changes: Partial<WorkItem>): void => {
  items.value = items.value.map((task, index) => (index === position ? { ...task, ...changes } : task))
}

let concernedGrid = ''
void findConcernedGrid(props.concerns ?? {}).then(grid => {
  concernedGrid = grid
  if (grid && items.value.some(task => !task.grid))
    items.value = items.value.map(task => ({ ...task, grid: task.grid || grid }))
})
const addTask = (): void => {
  items.value = [...items.value, { grid: concernedGrid, category: '', text: '' }]
}
</script>

<template>
  <fieldset v-for="(item, position) in items" :key="position" class="item">
    <legend class="unseen">{{ position + 1 }}</legend>
    <label :for="`${id}-text${position}`">{{ t.task }}</label>
    <textarea
      :id="`${id}-text${position}`"
      class="input"
      :value="item.text"
      @input="updateTask(position, { text: ($event.target as HTMLTextAreaElement).value })"
    />
    <label :for="`${id}-kind${position}`">{{ t.fields.category }}</label>
    <PickField
      :id="`${id}-kind${position}`"
      :model-value="item.category ? [item.category] : []"
      :items="categoryItems"
      :likely="suggestCategories"
      :label="t.fields.category!"
      @update:model-value="([category = '']) => updateTask(position, { category })"
    />
    <p v-if="departmentName(item.category)" role="status">{{ t.goesTo(departmentName(item.category)) }}</p>
    <label :for="`${id}-grid${position}`">{{ t.whereIsWork }}</label>
    <select
      :id="`${id}-grid${position}`"
      class="input"
      :value="item.grid"
      @change="updateTask(position, { grid: ($event.target as HTMLSelectElement).value })"
    >
      <option value="" disabled />
      <option v-for="grid in communityGrids" :key="grid.code" :value="grid.code">{{ nameOf(grid) }}</option>
    </select>
    <p class="soft">{{ t.gridChecks }}</p>
    <button type="button" class="button plain" @click="items = items.filter((_, index) => index !== position)">
      {{ t.removeTask }}
    </button>
  </fieldset>
  <button :id="id" type="button" class="button" @click="addTask">{{ t.addTask }}</button>
</template>

<style scoped>
.item {
  display: grid;
  gap: var(--gap-2);
  margin-bottom: var(--gap-4);
  padding: var(--gap-4);
  border: 1px solid var(--line);
  border-radius: var(--round);
  justify-items: start;
}
.item .input {
  width: 100%;
}
</style>
