<script setup lang="ts">
import { computed, onMounted, ref } from 'vue'
import type { Point } from '../api/types'
import { PlaceMap } from '../map/placeMap'
import { places } from '../session/session'
import { nameOf, words } from '../words/words'
import { currentPosition } from './geolocation'
import { fits, gridIn, offeredPlaces, placeOf, pointOf, type Place } from './place'

/** Move the map until its middle is where something is wrong. */
const props = defineProps<{ place: Place }>()
const emit = defineEmits<{ marked: [changes: Partial<Place>] }>()
const here = ref<{ point: Point; grid: string | null }>()
/** It begins where the phone is, unless somebody has moved the map before that is known. */
const start = ref(pointOf(props.place))
let moves = 0
onMounted(async () => {
  const found = start.value ? null : await currentPosition({ roughly: true })
  if (found && moves < 2) start.value = found
})
function move(point: Point, grid: string | null) {
  moves++
  here.value = { point, grid }
}
const name = computed(() => nameOf(places.value.find(({ code }) => code === here.value?.grid)))

/** A pin names its grid, unless it is beside the chosen building. */
function mark(point: Point, grid: string | null) {
  const chosen = placeOf(props.place.grid)
  const isBeside = chosen?.tier === 'building' && fits(point, chosen)
  const marked = offeredPlaces().find(({ code }) => code === grid)?.code ?? null
  emit('marked', { point, locatedAt: null, ...(!isBeside && { grid: marked, home: null }) })
}
</script>

<template>
  <div class="mark">
    <p class="soft">{{ words.mapHow }}</p>
    <PlaceMap :point="start" :grid="gridIn(place)" chooses @moved="move" />
    <p role="status">{{ name }}</p>
    <button type="button" class="button main" :disabled="!here" @click="here && mark(here.point, here.grid)">{{ words.itIsHere }}</button>
  </div>
</template>

<style scoped>
.mark {
  display: grid;
  gap: var(--gap-2);
}
</style>
