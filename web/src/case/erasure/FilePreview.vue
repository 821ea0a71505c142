<script setup lang="ts">
import type { EvidenceFile } from '../../api/types'
import { t } from './words'

/** The file that is about to be erased, so that nobody erases the wrong one. */
defineProps<{ file: EvidenceFile | undefined }>()
</script>

<template>
  <p v-if="file?.url">
    <a :href="file.url" target="_blank" rel="noopener">
      <img v-if="file.kind === 'photo'" :src="file.url" :alt="t.aFile" />
      <template v-else>{{ t.aFile }}</template>
    </a>
  </p>
</template>

<style scoped>
img {
  max-width: 100%;
  max-height: 10rem;
}
</style>
