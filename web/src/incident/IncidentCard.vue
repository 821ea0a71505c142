<script setup lang="ts">
import { computed, defineAsyncComponent } from 'vue'
import { refreshAll } from '../api/query'
import { url } from '../api/routes'
import { allows } from '../api/steps'
import type { CaseView } from '../api/types'
import AppForm from '../forms/AppForm.vue'
import { useForm } from '../forms/form'
import { findPlace } from '../place/place'
import { hasRole, isStaff } from '../session/session'
import { isRestored } from './buildings'
import IncidentNews from './IncidentNews.vue'
import { useIncident } from './incidents'
import { t } from './words'

/** The incident that a case belongs to. With the case's `view`, the reporting side can take it out. */
const props = defineProps<{ id: string; view?: CaseView }>()

const IncidentProgressButton = defineAsyncComponent(() => import('./IncidentProgressButton.vue'))

const incident = useIncident(() => props.id)
const form = useForm({ draft: `leave ${props.view?.case_id ?? props.id}`, initial: {} })
const mayLeave = computed(() => {
  const { view } = props
  if (!view) return false
  const takesCalls = hasRole('hotline') || hasRole('clerk')
  return view.mine || (takesCalls && allows(view, 'add_text'))
})

async function leave() {
  if (!confirm(t.reallyLeave)) return
  await form.post(url('/cases/{case_id}/leave-incident', { case_id: props.view!.case_id }), {})
  refreshAll()
}
</script>

<template>
  <IncidentNews v-if="incident" :incident="incident" :building="view?.building?.code">
    <template v-if="view?.master_id && !incident.ended_at && !isRestored(incident, findPlace(view.building?.code))">
      <p>{{ t.joined }}</p>
      <AppForm v-if="mayLeave" :form="form" :action="leave" :submit-label="t.notThis" secondary />
    </template>
    <!-- A joined report shows the result with its question. -->
    <p v-else-if="incident.ended_at && !view?.master_id">{{ incident.latest?.text }}</p>
    <IncidentProgressButton v-if="isStaff()" :incident="incident" />
  </IncidentNews>
</template>
