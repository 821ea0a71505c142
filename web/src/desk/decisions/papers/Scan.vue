<script setup lang="ts">
import { onScopeDispose, ref, watch } from 'vue'
import { t } from './words'

/** Shows a slip's scan, scaled to fit. */
const props = defineProps<{ number: number; file: File }>()
const imageUrl = ref('')

const revokeImageUrl = () => URL.revokeObjectURL(imageUrl.value)
watch(
  () => props.file,
  file => {
    revokeImageUrl()
    imageUrl.value = file.type.startsWith('image/') ? URL.createObjectURL(file) : ''
  },
  { immediate: true },
)
onScopeDispose(revokeImageUrl)
</script>

<template>
  <figure>
    <img v-if="imageUrl" :src="imageUrl" :alt="t.scan(number)" />
    <p v-else class="soft">{{ t.notShown }}</p>
  </figure>
</template>

<style scoped>
figure {
  display: grid;
  height: min(34rem, 60vh);
  margin: 0;
  padding: var(--gap-3);
  border-radius: var(--rounder);
  background: var(--sunk);
  place-items: center;
  grid-template: minmax(0, 1fr) / minmax(0, 1fr);
}
img {
  max-height: 100%;
  object-fit: contain;
}
@media (max-width: 59.99rem) {
  figure {
    height: 14rem;
  }
}
</style>
