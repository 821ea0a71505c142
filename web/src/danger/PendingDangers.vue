<script setup lang="ts">
import { computed, onScopeDispose } from 'vue'
import { isLocked } from '../api/call'
import { useQuery } from '../api/query'
import { path } from '../router/router'
import { highestCertainty } from '../ui/danger/certainty'
import DangerBar from '../ui/danger/DangerBar.vue'
import { useDangersInTitle } from './title'
import { t } from './words'

// Shows the number of unanswered dangers in a banner and in the browser tab's title.

/** The dispatcher's list shows the alarm itself. */
const ALARM_PATH = '/desk'
/** A hidden tab gets no live updates, and the cockpit refreshes only once a minute. */
const REFRESH_MS = 20_000

const { data: dangers, refresh } = useQuery(() => '/desks/dangers', { isPrivate: true, canWait: true })
const count = computed(() => dangers.value?.items.length ?? 0)
const certainty = computed(() => highestCertainty(dangers.value?.items ?? []))
const timer = setInterval(refresh, REFRESH_MS)
onScopeDispose(() => clearInterval(timer))

// The lock screen has a current number of its own.
useDangersInTitle(
  () => (isLocked.value ? 0 : count.value),
  () => certainty.value,
)
</script>

<template>
  <DangerBar
    :text="count && path !== ALARM_PATH ? t.waiting[certainty](count) : ''"
    :certainty="certainty"
    :action="t.answerNow"
    :href="ALARM_PATH"
  />
</template>
