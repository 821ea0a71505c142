<script setup lang="ts">
import { computed } from 'vue'
import type { PlaceView } from '../api/types'
import { nameOf } from '../words/words'

/** The options of a drop-down list of places. Communities stand under their street, after the street itself. */
const { places } = defineProps<{ places: readonly PlaceView[] | undefined }>()

const groups = computed(() => {
  const found = new Map<string, PlaceView[]>([['', []]])
  for (const place of places ?? []) {
    const street = place.tier === 'street' ? place.name_zh : (place.street ?? '')
    const others = found.get(street) ?? []
    found.set(street, place.tier === 'street' ? [place, ...others] : [...others, place])
  }
  return found
})
</script>

<template>
  <template v-for="[street, members] in groups" :key="street">
    <optgroup v-if="street" :label="street">
      <option v-for="each in members" :key="each.code" :value="each.code">{{ nameOf(each) }}</option>
    </optgroup>
    <option v-for="each in members" v-else :key="each.code" :value="each.code">{{ nameOf(each) }}</option>
  </template>
</template>
