<script setup lang="ts">
import { useDangersInTitle } from '../../danger/title'
import { t as dangerWords } from '../../danger/words'
import type { Certainty } from '../../ui/danger/certainty'
import { useAlarm } from './alarm'
import { t } from './words'

/**
 * The alarm on a dispatcher's locked screen. It shows only the number of waiting dangers (null if unknown) and their
 * certainty.
 */
const { count, certainty } = defineProps<{ count: number | null; certainty: Certainty }>()
const isMuted = useAlarm(() => !!count)
useDangersInTitle(
  () => count ?? 0,
  () => certainty,
)
</script>

<template>
  <p v-if="count" class="card alarm" :data-certainty="certainty" role="alert">
    {{ t.signInFor(dangerWords.waiting[certainty](count)) }}
  </p>
  <p v-else-if="count === null" class="fault" role="alert">{{ t.alarmUnavailable }}</p>
  <p v-else-if="!isMuted" class="soft">{{ t.alarmIsOn }}</p>
  <p v-if="isMuted" class="fault">{{ t.clickForSound }}</p>
</template>

<style scoped>
.alarm {
  background: var(--danger);
  color: var(--paper);
  font-size: var(--size-l);
  font-weight: 650;
}
</style>
