<script setup lang="ts">
import { computed } from 'vue'
import { read } from '../api/answers'
import type { WorkItem } from '../api/types'
import { likelyCategories } from '../words/likely'
import { nameOf } from '../words/words'
import PickField from './PickField.vue'
import { t } from './words'
import { kindsWithDepartments, offeredKinds, ownGrids } from './work'

/** Work for departments: each item has a grid, a category and a text, and becomes a case. */
const props = defineProps<{
  id: string
  /** The grid that a new item begins with. Work for the whole community is checked by its first grid. */
  grid?: string | undefined
}>()
const items = defineModel<WorkItem[]>({ required: true })

const departments = read(() => '/reference/departments').answer
const gridName = (grid: string): string => nameOf(ownGrids.value.find(({ code }) => code === grid))
const kinds = computed(() => kindsWithDepartments(departments.value?.items ?? []))
const departmentOf = (category: string): string => kinds.value.find(({ key }) => key === category)?.hint ?? ''
const likely = (typed: string): string[] => [
  ...kinds.value.filter(({ hint }) => hint.toLowerCase().includes(typed)).map(({ key }) => key),
  ...likelyCategories(typed, offeredKinds.value),
]

const change = (at: number, changed: Partial<WorkItem>): void => {
  items.value = items.value.map((each, index) => (index === at ? { ...each, ...changed } : each))
}
const add = (): void => {
  items.value = [...items.value, { grid: props.grid ?? ownGrids.value[0]?.code ?? '', category: '', text: '' }]
}
</script>

<template>
  <fieldset v-for="(item, at) in items" :key="at" class="item">
    <legend class="unseen">{{ at + 1 }}</legend>
    <label :for="`${id}-text${at}`">{{ t.task }}</label>
    <textarea :id="`${id}-text${at}`" class="input" :value="item.text" @input="change(at, { text: ($event.target as HTMLTextAreaElement).value })" />
    <label :for="`${id}-kind${at}`">{{ t.fields.category }}</label>
    <PickField :id="`${id}-kind${at}`" :model-value="item.category ? [item.category] : []" :items="kinds" :likely="likely" :label="t.fields.category!" @update:model-value="([category = '']) => change(at, { category })" />
    <p v-if="departmentOf(item.category)" role="status">{{ t.goesTo(departmentOf(item.category)) }}</p>
    <details>
      <summary>{{ t.checkedBy(gridName(item.grid)) }}</summary>
      <p class="soft">{{ t.otherGrid }}</p>
      <select class="input" :value="item.grid" :aria-label="t.fields.grid" @change="change(at, { grid: ($event.target as HTMLSelectElement).value })">
        <option v-for="each in ownGrids" :key="each.code" :value="each.code">{{ nameOf(each) }}</option>
      </select>
    </details>
    <button type="button" class="button plain" @click="items = items.filter((_, index) => index !== at)">{{ t.removeTask }}</button>
  </fieldset>
  <button :id="id" type="button" class="button" @click="add">{{ t.addTask }}</button>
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
