<script setup lang="ts">
import Frame from '../Frame.vue'
import Import from './Import.vue'
import { t } from './words'
</script>

<template>
  <Frame :title="t.title"><Import class="import" /></Frame>
</template>

<style scoped>
.import {
  min-height: 100%;
  padding-top: var(--gap-4);
}
</style>
