<script setup lang="ts">
import { computed, onMounted, onScopeDispose, ref, watch } from 'vue'
import { nameOf } from '../words/words'
import { currentPosition } from './geolocation'
import { surroundings, type Place } from './place'
import { t } from './words'

/** Adds the phone's position once a report is started, and shows it so that a wrong one can be removed. */
const props = defineProps<{
  isStarted: boolean
  /** A correction may be made somewhere else, so it keeps the original position. */
  isCorrection: boolean
}>()
const place = defineModel<Place>({ required: true })

/** After this time the reporter may have moved. */
const LASTS_MS = 30 * 60_000
const LOOKED_AT_EVERY_MS = 5000
const isUnknown = ref(false)
const isLocated = computed(() => !!place.value.point && !!place.value.locatedAt)
const near = computed(() => (isLocated.value ? surroundings(place.value.point!) : null))

const drop = () => void (place.value = { ...place.value, point: null, locatedAt: null })
const isOld = () => !props.isCorrection && isLocated.value && Math.abs(Date.now() - place.value.locatedAt!) > LASTS_MS

async function locate() {
  const point = await currentPosition()
  isUnknown.value = !point
  if (point && !place.value.point) place.value = { ...place.value, point, locatedAt: Date.now() }
}

// Asking now has the position ready when the report is started. Nothing waits for it.
onMounted(currentPosition)
watch(
  () => props.isStarted,
  isStarted => {
    if (props.isCorrection) return
    const isStale = isOld() || (isLocated.value && !isStarted)
    if (isStale) drop()
    if (isStarted && (isStale || !place.value.point)) void locate()
  },
  { immediate: true },
)
const timer = setInterval(() => {
  if (isOld()) drop()
}, LOOKED_AT_EVERY_MS)
onScopeDispose(() => clearInterval(timer))
</script>

<template>
  <template v-if="!place.grid && (isLocated || !place.point)">
    <p v-if="near === 'outside'" class="soft" role="status">{{ t.outsideDistrict }}</p>
    <template v-else-if="isLocated">
      <p role="status">{{ near ? t.phoneIsNear(nameOf(near)) : t.myPlaceKnown }}</p>
      <button type="button" class="button plain" @click="drop">{{ t.notHere }}</button>
    </template>
    <template v-else-if="isStarted">
      <p v-if="isUnknown" class="soft" role="status">{{ t.placeUnknown }}</p>
      <button type="button" class="button plain" @click="locate">{{ t.useMyPlace }}</button>
    </template>
  </template>
</template>
