<script setup lang="ts">
import { computed, onMounted, onScopeDispose, ref, watch } from 'vue'
import { nameOf } from '../words/words'
import { currentPosition } from './geolocation'
import { surroundings, type Place } from './place'
import { t } from './words'

/** Takes the phone's position once a report is `begun`, and shows it, so that a wrong one is noticed and dropped. */
const props = defineProps<{
  begun: boolean
  /** The report is being corrected, perhaps somewhere else: it keeps the position at which it was made. */
  corrected: boolean
}>()
const place = defineModel<Place>({ required: true })

/** Whoever goes on with a report after this time may be somewhere else. */
const LASTS_MS = 30 * 60_000
const LOOKED_AT_EVERY_MS = 5000
const isUnknown = ref(false)
const isLocated = computed(() => !!place.value.point && !!place.value.locatedAt)
const near = computed(() => (isLocated.value ? surroundings(place.value.point!) : null))

const drop = () => void (place.value = { ...place.value, point: null, locatedAt: null })
const isOld = () => !props.corrected && isLocated.value && Math.abs(Date.now() - place.value.locatedAt!) > LASTS_MS

async function locate() {
  const point = await currentPosition()
  isUnknown.value = !point
  if (point && !place.value.point) place.value = { ...place.value, point, locatedAt: Date.now() }
}

// It is never waited for. Asking when the page opens has it ready when the report is begun.
onMounted(currentPosition)
watch(
  () => props.begun,
  begun => {
    if (props.corrected) return
    const isStale = isOld() || (isLocated.value && !begun)
    if (isStale) drop()
    if (begun && (isStale || !place.value.point)) void locate()
  },
  { immediate: true },
)
const timer = setInterval(() => isOld() && drop(), LOOKED_AT_EVERY_MS)
onScopeDispose(() => clearInterval(timer))
</script>

<template>
  <div v-if="!place.grid && (isLocated || !place.point)" class="position">
    <p v-if="near === 'outside'" class="soft" role="status">{{ t.outsideDistrict }}</p>
    <template v-else-if="isLocated">
      <p role="status">{{ near ? t.phoneIsNear(nameOf(near)) : t.myPlaceKnown }}</p>
      <button type="button" class="button plain" @click="drop">{{ t.notHere }}</button>
    </template>
    <template v-else-if="begun">
      <p v-if="isUnknown" class="soft" role="status">{{ t.placeUnknown }}</p>
      <button type="button" class="button plain" @click="locate">{{ t.useMyPlace }}</button>
    </template>
  </div>
</template>

<style scoped>
.position {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  justify-content: space-between;
  gap: 0 var(--gap-2);
}
.position:empty {
  display: none;
}
</style>
