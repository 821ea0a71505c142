<script setup lang="ts">
import { isOffline } from '../api/network'
import { words } from '../words/words'

/** Stands for a page whose code could not be fetched. A browser remembers a failed import until it reloads. */
defineOptions({ inheritAttrs: false })
const reload = () => location.reload()
</script>

<template>
  <main class="card">
    <p role="alert">{{ words.notLoaded }}</p>
    <button type="button" class="button main" :disabled="isOffline" @click="reload">{{ words.tryAgain }}</button>
    <a class="button" href="/">{{ words.back }}</a>
  </main>
</template>
