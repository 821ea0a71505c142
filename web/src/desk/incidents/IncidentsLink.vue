<script setup lang="ts">
import { useIncidents } from '../../incident/incidents'
import { t } from '../../incident/words'
import { account } from '../../session/session'

// Leads to each current incident of the user's area.

const incidents = useIncidents(() => account.value?.community)
</script>

<template>
  <a v-for="each in incidents" :key="each.incident_id" :href="`/desk/incidents#${each.incident_id}`">
    {{ t.states[each.state] }} · {{ each.title }}
  </a>
</template>

<style scoped>
a {
  display: inline-block;
  padding: var(--gap-1) var(--gap-2);
  border-radius: var(--round);
  background: var(--lantern-pale);
  color: var(--lantern);
  font-weight: 600;
}
</style>
