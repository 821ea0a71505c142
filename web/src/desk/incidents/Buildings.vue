<script setup lang="ts">
import { computed } from 'vue'
import type { IncidentView } from '../../api/types'
import { isRestored, liesIn, listBuildings } from '../../incident/buildings'
import { findPlace, gridOf } from '../../place/place'
import Tag from '../../ui/Tag.vue'
import { countsAfterEnd, formatBuilding } from './labels'
import { t } from './words'

/** The state and the counts of each building; those that are still affected come first. */
const props = defineProps<{ view: IncidentView }>()
const columns = computed(() => ['reports', 'households', ...countsAfterEnd(props.view)] as const)
const TONES = { resumed: 'late', affected: 'wait', restored: 'good' } as const
const ORDER = ['resumed', 'affected', undefined, 'restored']

/** Whether the buildings differ in state. Until they do, only those with reports are listed. */
const isDivided = computed(() => !!props.view.incident.restored?.length || !!props.view.incident.resumed_at)

function stateOf(code: string): keyof typeof TONES | undefined {
  const place = findPlace(code)
  const restored = isRestored(props.view.incident, place)
  if (restored !== false) return restored && 'restored'
  return props.view.log.some(each => liesIn(place!, each.resumed)) ? 'resumed' : 'affected'
}

const rows = computed(() => {
  const { incident, buildings } = props.view
  const reported = new Set(buildings.map(each => each.code ?? each.grid))
  const silent = (isDivided.value && !incident.ended_at ? listBuildings(incident) : [])
    .filter(each => !reported.has(each.code))
    .map(each => ({ grid: gridOf(each)!, code: each.code, counts: undefined }))
  return [...buildings, ...silent]
    .map(each => ({ ...each, state: stateOf(each.code ?? each.grid), disputed: each.counts?.still_affected ?? 0 }))
    .sort((a, b) => ORDER.indexOf(a.state) - ORDER.indexOf(b.state) || b.disputed - a.disputed)
})
</script>

<template>
  <table v-if="rows.length" class="table numeric">
    <thead>
      <tr>
        <th scope="col">{{ t.building }}</th>
        <th v-if="isDivided" scope="col">{{ t.buildingState }}</th>
        <th v-for="key in columns" :key="key" scope="col">{{ t.counts[key] }}</th>
      </tr>
    </thead>
    <tbody>
      <tr
        v-for="{ grid, code, counts, state, disputed } in rows"
        :key="`${grid} ${code}`"
        :class="{ affected: disputed }"
      >
        <td>{{ formatBuilding(grid, code) }}{{ code ? '' : t.noBuilding }}</td>
        <td v-if="isDivided">
          <Tag v-if="state" :tone="TONES[state]">{{ t.buildingStates[state] }}</Tag>
        </td>
        <td v-for="key in columns" :key="key">{{ counts?.[key] ?? 0 }}</td>
      </tr>
    </tbody>
  </table>
  <p v-else class="soft">{{ t.noReports }}</p>
</template>

<style scoped>
.affected {
  background: var(--seal-pale);
  color: var(--seal);
  font-weight: 600;
}
</style>
