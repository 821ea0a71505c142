<script setup lang="ts">
import { ref, watch } from 'vue'
import type { EvidenceFile } from '../api/types'
import { t } from './words'

/** A case's photo. Offline it falls back on the cached copy, which a tap enlarges. */
const props = defineProps<{ file: EvidenceFile; label: string }>()
const hasFailed = ref(false)
const isLarge = ref(false)
const cachedUrl = ref<string | undefined>()

watch(
  () => props.file,
  () => (hasFailed.value = false),
)

async function showCachedPicture() {
  cachedUrl.value = await import('./pictureCache').then(
    ({ loadCachedPicture }) => loadCachedPicture(props.file),
    () => undefined,
  )
  hasFailed.value = true
}
</script>

<template>
  <a v-if="!hasFailed" :href="file.url!" target="_blank" rel="noreferrer">
    <img :src="file.url!" :alt="label" loading="lazy" @error="showCachedPicture" />
  </a>
  <button
    v-else-if="cachedUrl"
    type="button"
    :class="{ large: isLarge }"
    :aria-pressed="isLarge"
    @click="isLarge = !isLarge"
  >
    <img :src="cachedUrl" :alt="label" />
  </button>
  <p v-else class="soft">{{ t.pictureMissing }}</p>
</template>

<style scoped>
img,
p {
  width: 100%;
  height: calc(var(--picture-width, 9rem) * 0.75);
  border-radius: var(--round);
  background: var(--sunk);
  object-fit: cover;
}
p {
  display: grid;
  padding: var(--gap-2);
  text-align: center;
  place-items: center;
}
button {
  padding: 0;
  border: 0;
  background: none;
}
.large {
  position: fixed;
  z-index: 10;
  top: 0;
  left: 0;
  width: 100%;
  height: 100%;
}
.large img {
  height: 100%;
  border-radius: 0;
  background: var(--ink);
  object-fit: contain;
}
</style>
