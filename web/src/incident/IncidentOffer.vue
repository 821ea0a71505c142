<script setup lang="ts">
import { computed, onMounted, watch } from 'vue'
import { useQuery } from '../api/query'
import { url } from '../api/routes'
import type { PublicIncident } from '../api/types'
import { navigateWithPrefill } from '../place/prefill'
import { hasDesk } from '../router/router'
import { hasRole } from '../session/session'
import HelpQuestion from './HelpQuestion.vue'
import IncidentNews from './IncidentNews.vue'
import IncidentRow from './IncidentRow.vue'
import type { JoiningDraft } from './incidents'
import { isOwnHome, stockWords, withoutIncident } from './joining'
import { t } from './words'

/** 我家也是: fills in the `draft` of a report, or without one opens the report form with `prefill`. */
const props = defineProps<{
  incident: PublicIncident
  draft?: JoiningDraft | undefined
  prefill?: object | undefined
  building?: string | null | undefined
}>()
const emit = defineEmits<{ changed: [draft: JoiningDraft] }>()

const isChosen = computed(() => props.draft?.incident === props.incident.incident_id)
const isAtHome = !props.draft && !props.prefill && hasRole('resident')
const ownCases = isAtHome ? useQuery(() => url('/cases', { mine: true, limit: 20 })).data : null
const ownReport = computed(() =>
  ownCases?.value?.items.find(each => each.joined_incident === props.incident.incident_id),
)

function choose() {
  const { incident_id: incident, category } = props.incident
  if (props.draft) emit('changed', { incident, category, text: props.draft.text || stockWords() })
  else navigateWithPrefill('/report', { ...props.prefill, incident, category })
}

const undo = (category: string | null) => emit('changed', withoutIncident(props.draft!, category))
const toggle = () => (isChosen.value ? undo(null) : choose())
const label = computed(() => (isChosen.value ? t.notThis : isOwnHome() ? t.meToo : t.theirsToo))

onMounted(() => isChosen.value && choose())
watch(
  () => props.draft?.category,
  category => isChosen.value && category !== props.incident.category && undo(category ?? null),
)
</script>

<template>
  <IncidentRow v-if="draft && !hasDesk" :incident="incident" :is-chosen="isChosen">
    <button v-if="incident.state === 'open'" type="button" class="button" @click="toggle">{{ label }}</button>
    <HelpQuestion v-if="isChosen" :draft="draft!" @changed="emit('changed', $event)" />
  </IncidentRow>
  <IncidentNews v-else :incident="incident" :building="building">
    <p v-if="isChosen" role="status">
      <b>{{ t.chosen }}</b>
    </p>
    <HelpQuestion v-if="isChosen" :draft="draft!" @changed="emit('changed', $event)" />
    <a v-if="ownReport" class="button" :href="`/cases/${ownReport.case_id}`">{{ t.reported }}</a>
    <button v-else-if="incident.state === 'open'" type="button" class="button" @click="toggle">{{ label }}</button>
  </IncidentNews>
</template>
