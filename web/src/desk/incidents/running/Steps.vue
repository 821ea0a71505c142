<script setup lang="ts">
import { computed, defineAsyncComponent, ref, watch } from 'vue'
import { DismissIncidentLimits } from '../../../api/lengths'
import { refreshAll, useQuery } from '../../../api/query'
import { url } from '../../../api/routes'
import type { PublicIncident } from '../../../api/types'
import { isAnswered } from '../../../case/incident/state'
import Updates from '../../../case/incident/Updates.vue'
import AppForm from '../../../forms/AppForm.vue'
import { useForm } from '../../../forms/form'
import TextField from '../../../forms/TextField.vue'
import { hasRole } from '../../../session/session'
import ActionMenu from '../../../ui/ActionMenu.vue'
import Sheet from '../../../ui/Sheet.vue'
import { t } from './words'

const ChangeForm = defineAsyncComponent(() => import('./ChangeForm.vue'))

/** The steps of the centre and the lead on an incident's page. */
const props = defineProps<{ incident: PublicIncident }>()
const { incident_id, state } = props.incident
const main =
  state === 'open' ? useQuery(() => url('/cases/{case_id}', { case_id: incident_id }), { skipRefreshAll: true }) : null
/** The lead signs for and completes the incident's order on that order's page. */
const orders =
  main && !hasRole('dispatcher')
    ? useQuery(() => url('/cases/{case_id}/orders', { case_id: incident_id }), { skipRefreshAll: true })
    : null
const order = computed(() => orders?.data.value?.items.find(each => ['offered', 'signed'].includes(each.state)))
// Reload the main case and its orders whenever the page has polled.
watch(
  () => props.incident,
  () => [main, orders].forEach(each => void each?.refresh()),
)
const hasAnswer = computed(() => isAnswered(main?.data.value ?? null))
const hasResult = computed(() => hasAnswer.value || !!props.incident.restored?.length || !!props.incident.resumed_at)

const isChanging = ref(false)
const isCallingOff = ref(false)
const form = useForm({ draft: `incident-dismissal ${incident_id}`, initial: { reason: '' } })

async function callOff() {
  await form.post(url('/incidents/{incident_id}/dismissal', { incident_id }), form.values)
  isCallingOff.value = false
  refreshAll()
}
</script>

<template>
  <Updates :id="incident_id" :is-answered="hasAnswer" :latest-at="incident.latest?.at">
    <a v-if="order" class="button" :href="`/orders/${order.order_id}`">{{ t.openOrder }}</a>
    <ActionMenu v-if="hasRole('dispatcher')" align-start>
      <button type="button" class="button" @click="isChanging = true">{{ t.change }}</button>
      <button v-if="!hasResult" type="button" class="button" @click="isCallingOff = true">{{ t.callOff }}</button>
    </ActionMenu>
    <Sheet v-model="isChanging" :title="t.change"><ChangeForm :incident="incident" @done="isChanging = false" /></Sheet>
    <Sheet v-model="isCallingOff" :title="t.callOff">
      <AppForm :form="form" :action="callOff" :submit-label="t.callOff">
        <TextField
          v-model="form.values.reason"
          name="reason"
          :label="t.reason"
          :hint="t.reasonHint"
          rows="2"
          v-bind="DismissIncidentLimits.reason"
          required
        />
      </AppForm>
    </Sheet>
  </Updates>
</template>
