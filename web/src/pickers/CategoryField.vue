<script setup lang="ts">
import { computed } from 'vue'
import type { CategoryView } from '../api/types'
import { likelyCategories } from '../words/likely'
import { selectableCategories } from '../district/categories'
import FindField from './FindField.vue'
import { toCategoryItems } from './items'

/** Picks a category from the tree. It takes the attributes of `FindField`. */
const props = defineProps<{
  label: string
  /** By default, those that a new case can get. */
  options?: CategoryView[]
  /** Lets a filter choose a whole group. */
  withGroups?: boolean
}>()
const code = defineModel<string>({ required: true })

const offered = computed(() => props.options ?? selectableCategories.value)
const items = computed(() => toCategoryItems(offered.value, { withGroups: props.withGroups }))
</script>

<template>
  <FindField v-model="code" :label="label" :items="items" :likely="typed => likelyCategories(typed, offered)" />
</template>
