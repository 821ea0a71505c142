<script setup lang="ts">
import { computed } from 'vue'
import { useQuery } from '../api/query'
import { url } from '../api/routes'
import type { PublicIncident } from '../api/types'
import { findPlace } from '../place/place'
import { hasDesk } from '../router/router'
import { places, refreshReferenceData } from '../session/session'
import { formatDateTime } from '../time/format'
import { nameOf, words } from '../words/words'
import { formatState, isPartlyRestored, isRestored } from './buildings'
import { formatEstimate } from './estimate'
import IncidentProgress from './IncidentProgress.vue'
import IncidentUpdates from './IncidentUpdates.vue'
import { t } from './words'

/** An incident's latest update and estimate, and how the reader's `building` stands. */
const props = defineProps<{ incident: PublicIncident; building?: string | null | undefined }>()
if (!places.value.length) refreshReferenceData().catch(() => {})
const communities = useQuery(() => url('/reference/places', { tier: 'community' }), { skipRefreshAll: true }).data

const title = computed(() => {
  const outage = t.outages[props.incident.supply ?? 'none']
  return props.incident.title.includes(outage) ? props.incident.title : `${outage} · ${props.incident.title}`
})
/**
 * Whether the user's building is restored. Undefined if all buildings have the same state, or it is outside the area.
 */
const isOwnRestored = computed(() =>
  isPartlyRestored(props.incident) ? isRestored(props.incident, findPlace(props.building)) : undefined,
)
const nameOfPlace = (code: string) =>
  nameOf(findPlace(code) ?? communities.value?.items.find(each => each.code === code))
</script>

<template>
  <section class="incident" :class="{ restored: isOwnRestored }" :aria-label="incident.title">
    <strong>{{ formatState(incident) }} · {{ title }}</strong>
    <template v-if="!incident.ended_at">
      <p v-if="incident.state === 'planned'">{{ t.startsAt(formatDateTime(incident.starts_at)) }}</p>
      <div class="estimate" aria-live="polite">
        <p v-if="isOwnRestored !== undefined">
          {{ (isOwnRestored ? t.buildingRestored : t.buildingAffected)(nameOfPlace(building!)) }}
        </p>
        <p v-if="!isOwnRestored">{{ formatEstimate(incident) }}</p>
      </div>
      <IncidentUpdates v-if="!isOwnRestored" :incident="incident" />
      <small v-if="incident.households">{{ words.households(incident.households) }}</small>
    </template>
    <IncidentProgress :incident="incident" :name-of-code="nameOfPlace" class="area" />
    <div class="wrap unprinted">
      <slot />
      <a v-if="hasDesk" class="button plain" :href="`/desk/incidents#${incident.incident_id}`">{{ t.openPage }}</a>
    </div>
  </section>
</template>

<style scoped>
.incident {
  display: grid;
  gap: var(--gap-2);
  padding: var(--gap-3) var(--gap-4);
  border-radius: var(--rounder);
  background: var(--lantern-pale);
  overflow-wrap: anywhere;
}
strong,
small {
  color: var(--lantern);
}
.restored {
  background: var(--river-pale);
}
.restored > strong,
.restored > small {
  color: var(--river-deep);
}
.estimate {
  font-size: var(--size-l);
  font-weight: 600;
}
.area {
  font-size: var(--size-s);
}
</style>
