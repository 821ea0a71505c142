<script setup lang="ts">
import { ref, watchEffect } from 'vue'
import { api } from '../../api/client'
import { url } from '../../api/routes'
import type { WatchView } from '../../api/types'
import { WatchContacts } from '../../care/lazyComponents'
import { hasRole } from '../../session/session'
import { t as callWords } from '../handling/words'
import { useReporterPhone } from './reporterPhone'
import { t } from './words'

/** Reveals the reporter's phone number to staff who respond to a danger. */
const props = defineProps<{
  /** The case's id. */
  of: string
  confidential?: boolean
  anonymous?: boolean
  /** The page already shows the case's neighbour watch, with its contacts. */
  besideWatch?: boolean
}>()

const { contact, lookup, revealPhone } = useReporterPhone(
  () => api.post(url('/cases/{case_id}/danger/contact', { case_id: props.of })),
  () => t.noNumber,
)

// A case raised by a care watch has no reporter, so show the watch's contacts instead.
const careWatch = ref<WatchView>()
watchEffect(async () => {
  const { of, anonymous } = props
  careWatch.value = undefined
  if (!anonymous || !(hasRole('dispatcher') || hasRole('grid_worker'))) return
  const watches = await api.get(url('/watches', { case_id: of })).catch(() => null)
  if (of === props.of) careWatch.value = watches?.items[0]
})
</script>

<template>
  <template v-if="careWatch"><WatchContacts v-if="!besideWatch" :of="careWatch" /></template>
  <p v-else-if="anonymous && (hasRole('dispatcher') || hasRole('grid_worker'))" class="soft unprinted">
    {{ t.noNumber }}
  </p>
  <div v-else-if="hasRole('dispatcher') || (hasRole('grid_worker') && !confidential)" class="call unprinted">
    <p v-if="contact?.name">{{ callWords.name(contact.name) }}</p>
    <a v-if="contact" class="button" :href="`tel:${contact.phone}`">{{ callWords.call(contact.phone) }}</a>
    <button v-else type="button" class="button" :disabled="lookup.busy" @click="revealPhone">
      {{ callWords.show }}
    </button>
    <p v-if="lookup.error" role="alert">{{ lookup.error }}</p>
    <p v-else class="soft">{{ t.recordedInDanger }}</p>
  </div>
  <p v-else-if="hasRole('grid_worker')" class="soft">{{ t.centreRings }}</p>
</template>

<style scoped>
.call {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: var(--gap-1) var(--gap-3);
}
</style>
