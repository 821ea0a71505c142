<script setup lang="ts">
import { onScopeDispose, ref } from 'vue'
import { api } from '../../api/client'
import { url } from '../../api/routes'
import { t } from './words'

/** Say that somebody is at work on the open case, and name the colleague who is at it already. */
const props = defineProps<{ id: string }>()

/** Whoever only passes a case is not at work on it. */
const LOOKED_AT_MS = 400
/** A hold lasts for a minute. */
const AGAIN_MS = 45_000
const heldBy = ref<string | null>(null)
const path = url('/cases/{case_id}/hold', { case_id: props.id })
let isSaid = false

async function hold() {
  isSaid = true
  const view = await api.put(path).catch(() => null)
  heldBy.value = view?.held_by ?? null
}
const first = setTimeout(hold, LOOKED_AT_MS)
const timer = setInterval(() => document.hidden || void hold(), AGAIN_MS)
onScopeDispose(() => {
  clearTimeout(first)
  clearInterval(timer)
  if (isSaid) void api.delete(path).catch(() => {})
})
</script>

<template><p v-if="heldBy" role="status">{{ t.heldBy(heldBy) }}</p></template>

<style scoped>
p {
  padding: var(--gap-3);
  border-radius: var(--round);
  background: var(--lantern-pale);
  color: var(--lantern);
}
</style>
