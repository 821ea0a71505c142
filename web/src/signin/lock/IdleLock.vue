<script setup lang="ts">
import { onUnmounted, watchEffect } from 'vue'
import { lazyPage } from '../../router/router'
import { useIdleLock } from './idleLock'

/** Watches a desk for activity, and shows the lock screen if the page is `covered`. */
const { covered } = defineProps<{ covered: boolean }>()

/** An upgrade or an outage may make it impossible to load the lock screen only when it is needed. */
const PRELOAD_MS = 30_000
const loadScreen = () => import('./LockScreen.vue')
const LockScreen = lazyPage(loadScreen)
const preloadTimer = setTimeout(() => loadScreen().catch(() => {}), PRELOAD_MS)
onUnmounted(() => clearTimeout(preloadTimer))

const { dangers, certainty } = useIdleLock()
watchEffect(onCleanup => {
  document.body.classList.toggle('locked', covered)
  onCleanup(() => document.body.classList.remove('locked'))
})
</script>

<template>
  <LockScreen v-if="covered" :dangers="dangers" :certainty="certainty" />
</template>

<style>
/* Sheets for printing lie outside the page. */
body.locked > :not(#app) {
  display: none !important;
}
</style>
