<script setup lang="ts">
import { onScopeDispose, ref } from 'vue'
import { api } from '../../api/client'
import { url } from '../../api/routes'
import { t } from './words'

/** Tells the server that the user is working on a case, and warns if a colleague already is. */
const props = defineProps<{ id: string }>()

/** Skimming past a case does not count as working on it. */
const HOLD_DELAY_MS = 400
/** Shorter than the minute after which a hold expires. */
const RENEW_INTERVAL_MS = 45_000
const heldBy = ref<string | null>(null)
const path = url('/cases/{case_id}/hold', { case_id: props.id })
let hasSentHold = false

async function hold() {
  hasSentHold = true
  const view = await api.put(path).catch(() => null)
  heldBy.value = view?.held_by ?? null
}
const delayTimer = setTimeout(hold, HOLD_DELAY_MS)
const renewTimer = setInterval(() => {
  if (!document.hidden) void hold()
}, RENEW_INTERVAL_MS)
onScopeDispose(() => {
  clearTimeout(delayTimer)
  clearInterval(renewTimer)
  if (hasSentHold) void api.delete(path).catch(() => {})
})
</script>

<template>
  <p v-if="heldBy" role="status">{{ t.heldBy(heldBy) }}</p>
</template>

<style scoped>
p {
  padding: var(--gap-3);
  border-radius: var(--round);
  background: var(--lantern-pale);
  color: var(--lantern);
}
</style>
