<script setup lang="ts">
import { ref, watch } from 'vue'
import type { Point } from '../api/types'
import { currentPosition } from '../place/geolocation'
import { t } from './words'

/** An input for coordinates, with a button that fills in the device's position. */
defineProps<{ id: string }>()
const point = defineModel<Point | null>({ required: true })

const text = ref(point.value ? `${point.value.latitude_deg}, ${point.value.longitude_deg}` : '')
const isInvalid = ref(false)

watch(text, typed => {
  const numbers = typed
    .split(/[\s,，]+/)
    .filter(Boolean)
    .map(Number)
  isInvalid.value = !!typed.trim() && !(numbers.length === 2 && numbers.every(Number.isFinite))
  // In China a longitude is always the larger one, in whatever order people write them.
  const [latitude_deg, longitude_deg] = numbers.sort((a, b) => a - b) as [number, number]
  point.value = typed.trim() && !isInvalid.value ? { latitude_deg, longitude_deg } : null
})

async function locate() {
  const position = await currentPosition()
  if (position) text.value = `${position.latitude_deg.toFixed(6)}, ${position.longitude_deg.toFixed(6)}`
}
</script>

<template>
  <div class="point">
    <input :id="id" v-model="text" class="input" inputmode="decimal" :placeholder="t.position" autocomplete="off" />
    <button type="button" class="button" @click="locate">{{ t.whereIAm }}</button>
  </div>
  <p v-if="isInvalid" class="fault">{{ t.notAPosition }}</p>
</template>

<style scoped>
.point {
  display: flex;
  gap: var(--gap-2);
}
.button {
  flex: none;
}
</style>
