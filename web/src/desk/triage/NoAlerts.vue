<script setup lang="ts">
import { computed } from 'vue'
import { useQuery } from '../../api/query'
import { channelAdvice, isReachable } from '../../notifications/advice'
import { t } from '../../notifications/words'

// Warns a dispatcher who has no notification channel. Loaded once, since case updates do not affect it.

const ONCE = { canWait: true, skipRefreshAll: true }
const contacts = useQuery(() => '/me/contacts', ONCE).data
const settings = useQuery(() => '/me/notifications', ONCE).data
const advice = computed(() => contacts.value && channelAdvice(/* isResident */ false, contacts.value))
</script>

<template>
  <details v-if="contacts && settings && !isReachable(contacts, settings.channels)">
    <summary>{{ t.noAlerts }}</summary>
    <p>{{ advice ? t.advice[advice] : t.allOff }}</p>
    <a v-if="!advice || contacts.linkable.length" class="button plain" href="/notifications">{{ t.setUp }}</a>
  </details>
</template>

<style scoped>
details {
  color: var(--lantern);
  font-size: var(--size-s);
}
summary {
  padding: var(--gap-1) 0;
  cursor: pointer;
}
</style>
