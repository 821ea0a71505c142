<script setup lang="ts">
import { computed, onScopeDispose, watchEffect } from 'vue'
import { read } from '../api/answers'
import { path } from '../router/router'
import DangerBar from '../ui/DangerBar.vue'
import { t } from './words'

/** The dangers that no dispatcher has answered: a line that leads to them, and a mark in the title of the browser's tab. */
const TRIAGE = '/desk/triage'
/** A hidden tab hears of no changes, and the cockpit looks only once a minute. */
const LOOK_AGAIN_MS = 20_000

const { answer, refresh } = read(() => '/desks/dangers', { isPrivate: true, canWait: true })
const count = computed(() => answer.value?.items.length ?? 0)
const timer = setInterval(refresh, LOOK_AGAIN_MS)
onScopeDispose(() => clearInterval(timer))

watchEffect(onCleanup => {
  if (!count.value) return
  const usual = document.title
  document.title = `${t.dangers(count.value)} · ${usual}`
  onCleanup(() => (document.title = usual))
})
</script>

<template>
  <DangerBar :text="count && path !== TRIAGE ? t.dangers(count) : ''" :action="t.answerNow" :href="TRIAGE" />
</template>
