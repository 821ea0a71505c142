<script setup lang="ts">
import { ref, watch } from 'vue'
import type { Point } from '../api/types'
import { currentPosition } from '../place/geolocation'
import { t } from './words'

/** A position: two numbers, or where this device is. */
defineProps<{ id: string }>()
const point = defineModel<Point | null>({ required: true })

const text = ref(point.value ? `${point.value.latitude_deg}, ${point.value.longitude_deg}` : '')
const isWrong = ref(false)

watch(text, typed => {
  const numbers = typed
    .split(/[\s,，]+/)
    .filter(Boolean)
    .map(Number)
  isWrong.value = !!typed.trim() && !(numbers.length === 2 && numbers.every(Number.isFinite))
  // In China a longitude is always the larger one, in whatever order people write them.
  const [latitude_deg, longitude_deg] = numbers.sort((one, other) => one - other) as [number, number]
  point.value = typed.trim() && !isWrong.value ? { latitude_deg, longitude_deg } : null
})

async function locate() {
  const here = await currentPosition()
  if (here) text.value = `${here.latitude_deg.toFixed(6)}, ${here.longitude_deg.toFixed(6)}`
}
</script>

<template>
  <div class="point">
    <input :id="id" v-model="text" class="input" inputmode="decimal" :placeholder="t.position" autocomplete="off">
    <button type="button" class="button" @click="locate">{{ t.whereIAm }}</button>
  </div>
  <p v-if="isWrong" class="fault">{{ t.notAPosition }}</p>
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
