<script setup lang="ts">
import Frame from '../Frame.vue'
import Watches from './Watches.vue'
import { t } from './words'
</script>

<template>
  <Frame back="/">
    <h1>{{ t.watch }}</h1>
    <Watches><p class="soft" data-empty>{{ t.noWatch }}</p></Watches>
  </Frame>
</template>
