<script setup lang="ts">
import { ref } from 'vue'
import SearchField from '../../ui/SearchField.vue'
import type { TableFilters } from './address'
import { mergeFilters } from './filterState'
import { t } from './words'

/** Edits the `q` filter. Enter and Escape leave the field, so that the page's shortcuts work again. */
const filters = defineModel<TableFilters>({ required: true })
const field = ref<InstanceType<typeof SearchField>>()

function setQuery(q: string) {
  if (q !== (filters.value.q ?? '')) filters.value = mergeFilters(filters.value, { q })
}

function blur(event: KeyboardEvent) {
  if (event.isComposing) return
  event.preventDefault()
  field.value?.$el.blur()
}
defineExpose({ focus: () => field.value?.$el.focus() })
</script>

<template>
  <div>
    <SearchField
      ref="field"
      :model-value="filters.q ?? ''"
      :label="t.find"
      @update:model-value="setQuery"
      @keydown.enter="blur"
      @keydown.esc="blur"
    />
    <p v-if="field?.isTooShort" class="soft" role="status">{{ t.findHow }}</p>
  </div>
</template>

<style scoped>
div > .input {
  margin-top: 0;
}
</style>
