<script setup lang="ts">
import { computed, onScopeDispose, watchEffect } from 'vue'
import { useQuery } from '../api/query'
import { path } from '../router/router'
import DangerBar from '../ui/DangerBar.vue'
import { t } from './words'

// Shows the number of unanswered dangers in a banner and in the browser tab's title.

const TRIAGE_PATH = '/desk/triage'
/** A hidden tab gets no live updates, and the cockpit refreshes only once a minute. */
const REFRESH_MS = 20_000

const { data: dangers, refresh } = useQuery(() => '/desks/dangers', { isPrivate: true, canWait: true })
const count = computed(() => dangers.value?.items.length ?? 0)
const timer = setInterval(refresh, REFRESH_MS)
onScopeDispose(() => clearInterval(timer))

watchEffect(onCleanup => {
  if (!count.value) return
  const originalTitle = document.title
  document.title = `${t.dangers(count.value)} · ${originalTitle}`
  onCleanup(() => (document.title = originalTitle))
})
</script>

<template>
  <DangerBar :text="count && path !== TRIAGE_PATH ? t.dangers(count) : ''" :action="t.answerNow" :href="TRIAGE_PATH" />
</template>
