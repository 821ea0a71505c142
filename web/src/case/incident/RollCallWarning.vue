<script setup lang="ts">
import { computed } from 'vue'
import { useQuery } from '../../api/query'
import { url } from '../../api/routes'
import { t } from './words'

/** Warns of people who still need help or a visit, before an incident (or with `endsRollCall` its roll call) ends. */
const props = defineProps<{ id: string; endsRollCall?: boolean }>()
const path = { incident_id: props.id }
const rollCall = useQuery(() => url('/incidents/{incident_id}/roll-call', path))
const page = useQuery(() => url('/incidents/{incident_id}', path))

const warning = computed(() => {
  const buildings = rollCall.data.value?.buildings ?? []
  const sum = (column: 'needs_help' | 'needs_supplies' | 'not_reached'): number =>
    buildings.reduce((total, each) => total + (each[column] ?? 0), 0)
  const counts = {
    inDanger: sum('needs_help'),
    asking: page.data.value?.help_requests?.filter(each => each.due_at).length ?? 0,
    supplies: sum('needs_supplies'),
    // The form that ends a roll call has this number already.
    unreached: props.endsRollCall ? 0 : sum('not_reached'),
  }
  const left = (Object.keys(counts) as (keyof typeof counts)[])
    .filter(name => counts[name])
    .map(name => t.left[name](counts[name]))
  return [
    rollCall.data.value && !rollCall.data.value.started_at && t.noRollCall,
    ...left,
    left.length && !props.endsRollCall && t.rollCallGoesOn,
    (rollCall.error.value || page.error.value) && t.rollCallUnknown,
  ]
    .filter(Boolean)
    .join(' ')
})
</script>

<template>
  <p v-if="warning" class="fault" role="status">{{ warning }}</p>
</template>
