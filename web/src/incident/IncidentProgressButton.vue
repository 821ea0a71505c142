<script setup lang="ts">
import { computed } from 'vue'
import type { PublicIncident } from '../api/types'
import { nameOfCode, readNames } from '../district/names'
import { inOneLanguage } from '../district/title'
import { formatDateTime } from '../time/format'
import ProgressButton from '../ui/progress/ProgressButton.vue'
import { formatArea, PLACES_IN_ROW } from './area'
import { formatState, isPartlyRestored } from './buildings'
import { formatEstimate } from './estimate'
import { t } from './words'

/** Lets staff copy an announced incident's progress for a residents' chat group. */
const props = defineProps<{ incident: PublicIncident }>()
void readNames()

const state = computed(() => {
  const { incident } = props
  const [label, places] = isPartlyRestored(incident)
    ? [t.stillAffected, incident.still_affected!]
    : [t.area, incident.places]
  const start = incident.state === 'planned' ? t.startsAt(formatDateTime(incident.starts_at)) : formatState(incident)
  return [start, label + formatArea(places, nameOfCode, PLACES_IN_ROW)]
})
</script>

<template>
  <ProgressButton
    v-if="incident.state !== 'proposed'"
    :subject="inOneLanguage(incident.title)"
    :state="state"
    :lead="nameOfCode(incident.lead)"
    :outlook="incident.ended_at ? '' : formatEstimate(incident)"
    :number="incident.number"
  />
</template>
