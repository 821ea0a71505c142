<script setup lang="ts">
import { computed } from 'vue'
import type { DepartmentView } from '../api/types'
import Finder from '../ui/Finder.vue'
import { likelyCategories } from '../words/likely'
import { selectableCategories } from '../district/categories'
import { toCategoryItems } from './items'

/** The tree of the categories that a new case can get, with its search. It takes the attributes of `Finder`. */
const props = defineProps<{
  label: string
  /** If given, each category says which of them leads it. */
  departments?: DepartmentView[]
  /** The name of the entry that chooses nothing, if there is one. */
  none?: string
}>()
const emit = defineEmits<{ chosen: [code: string] }>()

const items = computed(() => [
  ...(props.none ? [{ key: '', name: props.none, hint: '' }] : []),
  ...toCategoryItems(selectableCategories.value, { departments: props.departments }),
])
</script>

<template>
  <Finder
    :items="items"
    :label="label"
    :likely="typed => likelyCategories(typed, selectableCategories)"
    @chosen="emit('chosen', $event.key)"
  />
</template>
