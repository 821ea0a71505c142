<script setup lang="ts">
import { computed } from 'vue'
import type { Door } from '../../api/types'
import CareTags from '../../care/facts/CareTags.vue'
import RegisterLink from '../../district/RegisterLink.vue'
import { localDay } from '../../time/calendar'
import { formatDate } from '../../time/format'
import PageSection from '../../ui/layout/PageSection.vue'
import { localized } from '../../words/words'
import LoggedNote from './LoggedNote.vue'
import { shortName } from './register'
import { t } from './words'

/** A building's households with care needs, those whose next visit is nearest first. */
const props = defineProps<{ doors: readonly Door[]; buildingName: string }>()

const LAST = '9'
const rows = computed(() =>
  props.doors
    .filter(({ needs }) => needs?.length)
    .sort((a, b) => (a.visits?.due_on ?? LAST).localeCompare(b.visits?.due_on ?? LAST)),
)
</script>

<template>
  <PageSection v-if="rows.length" :heading="t.needCare" :note="t.householdCount(rows.length)">
    <template #end><LoggedNote /></template>
    <table class="table">
      <thead>
        <tr>
          <th scope="col">{{ t.door }}</th>
          <th scope="col">{{ t.careNeeds }}</th>
          <th scope="col">{{ t.lastVisit }}</th>
          <th scope="col">{{ t.nextVisit }}</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="{ code, name, needs, visited_at, visits } in rows" :key="code">
          <th scope="row">
            <RegisterLink :household="code">{{ shortName(localized(name), buildingName) }}</RegisterLink>
          </th>
          <td><CareTags :needs="needs" /></td>
          <td>{{ visited_at ? formatDate(visited_at) : t.never }}</td>
          <td :class="{ due: visits && visits.due_on <= localDay() }">
            {{ visits ? formatDate(visits.due_on) : t.unplanned }}
          </td>
        </tr>
      </tbody>
    </table>
  </PageSection>
</template>

<style scoped>
.table th,
.table td {
  vertical-align: middle;
}
.due {
  color: var(--lantern);
  font-weight: 600;
}
</style>
