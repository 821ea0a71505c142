<script setup lang="ts">
import Frame from '../Frame.vue'
import { t } from '../frame/words'
import Life from './Life.vue'

// 社区概况: a community's numbers, offices and services.
</script>

<template>
  <Frame :title="t.desks.community"><Life /></Frame>
</template>
