<script setup lang="ts">
import { computed } from 'vue'
import type { WorkItem } from '../../api/types'
import { account, categories, isOffered, places } from '../../shell/session'
import { nameOf } from '../../words/words'
import PickField from './PickField.vue'
import { t } from './words'

/** Work for departments: each item has a grid, a category and a text, and becomes a case. */
defineProps<{ id: string }>()
const items = defineModel<WorkItem[]>({ required: true })

const grids = computed(() =>
  places.value
    .filter(each => each.tier === 'grid' && each.parent === account.value?.community && isOffered(each))
    .map(each => ({ key: each.code, name: nameOf(each), hint: '' })),
)
const kinds = computed(() =>
  categories.value
    .filter(each => each.parent && isOffered(each))
    .map(each => ({ key: each.code, name: nameOf(each), hint: each.code })),
)

const change = (at: number, changed: Partial<WorkItem>): void => {
  items.value = items.value.map((each, index) => (index === at ? { ...each, ...changed } : each))
}
const add = (): void => {
  items.value = [...items.value, { grid: grids.value.length === 1 ? grids.value[0]!.key : '', category: '', text: '' }]
}
</script>

<template>
  <fieldset v-for="(item, at) in items" :key="at" class="item">
    <legend class="unseen">{{ at + 1 }}</legend>
    <label :for="`${id}-text${at}`">{{ t.task }}</label>
    <textarea :id="`${id}-text${at}`" class="input" :value="item.text" @input="change(at, { text: ($event.target as HTMLTextAreaElement).value })" />
    <label :for="`${id}-grid${at}`">{{ t.fields.grid }}</label>
    <PickField :id="`${id}-grid${at}`" :model-value="item.grid ? [item.grid] : []" :items="grids" :label="t.fields.grid!" @update:model-value="([grid = '']) => change(at, { grid })" />
    <label :for="`${id}-kind${at}`">{{ t.fields.category }}</label>
    <PickField :id="`${id}-kind${at}`" :model-value="item.category ? [item.category] : []" :items="kinds" :label="t.fields.category!" @update:model-value="([category = '']) => change(at, { category })" />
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
