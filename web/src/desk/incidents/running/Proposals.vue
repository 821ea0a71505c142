<script setup lang="ts">
import { defineAsyncComponent, onScopeDispose } from 'vue'
import { useQuery } from '../../../api/query'

// Shows a banner for each burst of similar reports and each planned outage that waits, on every page of a dispatcher.

const HeldOutage = defineAsyncComponent(() => import('./HeldOutage.vue'))
const Proposal = defineAsyncComponent(() => import('./Proposal.vue'))
/** Polled, because a burst brings a live change with every report. */
const REFRESH_MS = 10_000

const { data, refresh } = useQuery(() => '/incidents/proposals', {
  canWait: true,
  skipRefreshAll: true,
})
const timer = setInterval(refresh, REFRESH_MS)
onScopeDispose(() => clearInterval(timer))
</script>

<template>
  <Proposal v-for="each in data?.items" :key="each.incident_id" :proposal="each" @settled="refresh" />
  <HeldOutage v-for="each in data?.held" :key="each.planned.incident_id" :outage="each" @settled="refresh" />
</template>
