<script setup lang="ts">
import { ref } from 'vue'
import type { Point } from '../api/types'
import { words } from '../words/words'
import { PlaceMap } from './placeMap'

/** A collapsed map of a point or a grid, loaded when it is opened. */
defineProps<{ point?: Point | null; grid?: string | null }>()
const isOpen = ref(false)
</script>

<template>
  <details @toggle="isOpen = ($event.target as HTMLDetailsElement).open">
    <summary>{{ words.onMap }}</summary>
    <slot />
    <PlaceMap v-if="isOpen" :point="point" :grid="grid" />
  </details>
</template>

<style scoped>
summary {
  padding: var(--gap-2) 0;
  color: var(--river);
  cursor: pointer;
}
</style>
