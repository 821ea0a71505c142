<script setup lang="ts">
import { onScopeDispose, ref } from 'vue'
import type { Point } from '../api/types'
import { words } from '../words/words'
import { PlaceMap } from './placeMap'

/** A collapsed map of a point or a grid, loaded when it is opened. */
const { staysOpen } = defineProps<{
  point?: Point | null
  grid?: string | null
  /** Once opened, it is open for the next case too, until the user closes it. */
  staysOpen?: boolean
}>()

/** The map is built after this delay, so that skimming through a list builds none. */
const SKIMMING_MS = 400
const startsOpen = staysOpen && !!localStorage.isMapOpen
const isOpen = ref(startsOpen)
const isSkimming = ref(startsOpen)
const timer = setTimeout(() => (isSkimming.value = false), SKIMMING_MS)
onScopeDispose(() => clearTimeout(timer))

function onToggle(event: Event) {
  isOpen.value = (event.target as HTMLDetailsElement).open
  if (staysOpen) localStorage.isMapOpen = isOpen.value ? '1' : ''
}
</script>

<template>
  <details :open="isOpen" @toggle="onToggle">
    <summary>{{ words.onMap }}</summary>
    <slot />
    <PlaceMap v-if="isOpen && !isSkimming" :point="point" :grid="grid" />
  </details>
</template>

<style scoped>
summary {
  padding: var(--gap-2) 0;
  color: var(--river);
  cursor: pointer;
}
</style>
