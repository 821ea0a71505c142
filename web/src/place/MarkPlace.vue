<script setup lang="ts">
import { computed, onMounted, ref } from 'vue'
import type { Point } from '../api/types'
import { PlaceMap } from '../map/placeMap'
import { places } from '../shell/session'
import { nameOf, words } from '../words/words'
import { whereAmI } from '../phone/place'

/** Move the map until its middle is where something is wrong. */
const props = defineProps<{ point?: Point | null; grid: string | null }>()
const emit = defineEmits<{ marked: [point: Point, grid: string | null] }>()
const here = ref<{ point: Point; grid: string | null }>()
/** It begins where the phone is, unless somebody has moved the map before that is known. */
const start = ref(props.point)
let moves = 0
onMounted(async () => {
  const found = start.value ? null : await whereAmI({ roughly: true })
  if (found && moves < 2) start.value = found
})
function move(point: Point, grid: string | null) {
  moves++
  here.value = { point, grid }
}
const name = computed(() => nameOf(places.value.find(({ code }) => code === here.value?.grid)))
</script>

<template>
  <div class="mark">
    <p class="soft">{{ words.mapHow }}</p>
    <PlaceMap :point="start" :grid="grid" chooses @moved="move" />
    <p role="status">{{ name }}</p>
    <button type="button" class="button main" :disabled="!here" @click="here && emit('marked', here.point, here.grid)">{{ words.itIsHere }}</button>
  </div>
</template>

<style scoped>
.mark {
  display: grid;
  gap: var(--gap-2);
}
</style>
