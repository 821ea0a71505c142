<script setup lang="ts">
import { ref, watchEffect } from 'vue'
import { useAction } from '../../api/action'
import { Problem } from '../../api/call'
import { api } from '../../api/client'
import { url } from '../../api/routes'
import type { PhoneRevealed, WatchView } from '../../api/types'
import { WatchContacts } from '../../care/origin'
import { hasRole } from '../../session/session'
import { t as ofCalls } from '../handling/words'
import { t } from './words'

/** The reporter's number, for those who send or bring help to a danger. It is fetched on request, and never stored. */
const props = defineProps<{ of: string; confidential?: boolean; anonymous?: boolean; besideWatch?: boolean }>()

const UNKNOWN = ['reporter_unknown', 'no_phone']
const found = ref<PhoneRevealed>()
const asking = useAction()
const show = () =>
  asking.run(
    async () => (found.value = await api.post(url('/cases/{case_id}/danger/contact', { case_id: props.of }))),
    error => error instanceof Problem && UNKNOWN.includes(error.code) && (asking.error = t.noNumber),
  )

// The case of a watch has no reporter, but other people to ring.
const watched = ref<WatchView>()
watchEffect(async () => {
  const { of, anonymous } = props
  watched.value = undefined
  if (!anonymous || !(hasRole('dispatcher') || hasRole('grid_worker'))) return
  const watches = await api.get(url('/watches', { case_id: of })).catch(() => null)
  if (of === props.of) watched.value = watches?.items[0]
})
</script>

<template>
  <template v-if="watched"><WatchContacts v-if="!besideWatch" :of="watched" /></template>
  <p v-else-if="anonymous && (hasRole('dispatcher') || hasRole('grid_worker'))" class="soft unprinted">{{ t.noNumber }}</p>
  <div v-else-if="hasRole('dispatcher') || (hasRole('grid_worker') && !confidential)" class="call unprinted">
    <p v-if="found?.name">{{ ofCalls.name(found.name) }}</p>
    <a v-if="found" class="button" :href="`tel:${found.phone}`">{{ ofCalls.call(found.phone) }}</a>
    <button v-else type="button" class="button" :disabled="asking.busy" @click="show">{{ ofCalls.show }}</button>
    <p v-if="asking.error" role="alert">{{ asking.error }}</p>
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
