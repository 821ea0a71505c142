<script setup lang="ts">
import { useAction } from '../../../api/action'
import { api } from '../../../api/client'
import { refreshAll } from '../../../api/query'
import { url } from '../../../api/routes'
import type { HeldOutage } from '../../../api/types'
import ErrorMessage from '../../../ui/ErrorMessage.vue'
import Banner from './Banner.vue'
import { t } from './words'

/** A planned outage whose order is held back, because a similar incident is running in its area. */
const { outage } = defineProps<{ outage: HeldOutage }>()
const emit = defineEmits<{ settled: [] }>()
const joining = useAction()

async function join() {
  const { incident_id, title, places } = outage.running
  const absorbs = outage.planned.incident_id
  await api.post(url('/incidents/{incident_id}/change', { incident_id }), { title, places, absorbs })
  emit('settled')
  refreshAll()
}
</script>

<template>
  <section class="unprinted" :aria-label="outage.planned.title">
    <Banner :text="t.held(outage.planned.title, outage.running.title)">
      <button type="button" class="button" :disabled="joining.busy" @click="joining.run(join)">{{ t.join }}</button>
      <a class="button plain" :href="`/desk/incidents#${outage.planned.incident_id}`">{{ t.openPlanned }}</a>
    </Banner>
    <ErrorMessage :error="joining.error" />
  </section>
</template>
