<script setup lang="ts">
import { computed } from 'vue'
import type { IncidentUpdate, PublicIncident } from '../api/types'
import { inOneLanguage } from '../district/title'
import { formatDateTime } from '../time/format'
import { t } from './words'

/** What was written to residents: the latest words of the centre and of the lead, and the others on demand. */
const props = defineProps<{ incident: PublicIncident }>()

const all = computed(() => [props.incident.latest ?? [], props.incident.earlier ?? []].flat())
/** Return who wrote an update. A resumption notice counts separately, so that it does not hide the centre's update. */
const authorOf = ({ department, at }: IncidentUpdate) =>
  department ? 'lead' : at === props.incident.resumed_at ? 'resumption' : 'centre'
const current = computed(() =>
  all.value.filter((each, index) => !index || each === all.value.find(other => authorOf(other) === authorOf(each))),
)
const older = computed(() => all.value.filter(each => !current.value.includes(each)))
const describe = (update: IncidentUpdate) =>
  [t.authors[authorOf(update)], t.updatedAt(formatDateTime(update.at))].filter(Boolean).join(' · ')
</script>

<template>
  <p v-for="(each, index) in current" :key="index">
    {{ inOneLanguage(each.text) }}
    <small>{{ describe(each) }}</small>
  </p>
  <details v-if="older.length" class="unprinted">
    <summary>{{ t.earlierUpdates }}</summary>
    <p v-for="(each, index) in older" :key="index">
      {{ inOneLanguage(each.text) }}
      <small>{{ describe(each) }}</small>
    </p>
  </details>
</template>

<style scoped>
small {
  color: var(--lantern);
}
summary {
  padding-block: var(--gap-2);
  font-size: var(--size-s);
}
</style>
