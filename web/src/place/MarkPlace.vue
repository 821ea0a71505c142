<script setup lang="ts">
import { computed, onMounted, ref } from 'vue'
import type { Point } from '../api/types'
import { PlaceMap } from '../map/placeMap'
import { places } from '../session/session'
import { nameOf, words } from '../words/words'
import { currentPosition } from './geolocation'
import { isPointAt, resolveGrid, offeredPlaces, findPlace, resolvePoint, type Place } from './place'

/** Selects a point by moving the map under a fixed pin. */
const props = defineProps<{ place: Place }>()
const emit = defineEmits<{ marked: [changes: Partial<Place>] }>()
const pin = ref<{ point: Point; grid: string | null }>()
/** Defaults to the phone's position, unless the user has moved the map before that is known. */
const initialPoint = ref(resolvePoint(props.place))
/** The map reports its initial position as the first move. */
let moveCount = 0
onMounted(async () => {
  const phonePosition = initialPoint.value ? null : await currentPosition({ roughly: true })
  const hasUserMoved = moveCount > 1
  if (phonePosition && !hasUserMoved) initialPoint.value = phonePosition
})
function onMoved(point: Point, grid: string | null) {
  moveCount++
  pin.value = { point, grid }
}
const gridName = computed(() => nameOf(places.value.find(({ code }) => code === pin.value?.grid)))

/** A pin also selects its grid, unless it is next to the selected building. */
function confirmPin(point: Point, grid: string | null) {
  const chosen = findPlace(props.place.grid)
  const isBeside = chosen?.tier === 'building' && isPointAt(point, chosen)
  const pinnedGrid = offeredPlaces().find(({ code }) => code === grid)?.code ?? null
  emit('marked', { point, locatedAt: null, ...(!isBeside && { grid: pinnedGrid, home: null }) })
}
</script>

<template>
  <div class="field mark">
    <p class="soft">{{ words.mapHow }}</p>
    <PlaceMap :point="initialPoint" :grid="resolveGrid(place)" chooses @moved="onMoved" />
    <p role="status">{{ gridName }}</p>
    <button type="button" class="button main" :disabled="!pin" @click="confirmPin(pin!.point, pin!.grid)">
      {{ words.itIsHere }}
    </button>
  </div>
</template>
