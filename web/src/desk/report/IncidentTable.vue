<script setup lang="ts">
import { computed } from 'vue'
import { useQuery } from '../../api/query'
import { nameOfCode } from '../../district/names'
import { formatArea } from '../../incident/area'
import { toLocalDay } from '../../time/calendar'
import { isPast } from '../../time/clock'
import { formatDateTime } from '../../time/format'
import { t as todoWords } from '../inbox/words'
import { formatOutlook } from '../incidents/labels'
import { formatDelay, useOverdueSteps } from '../incidents/overdue'
import { t } from './words'

/** The incidents of a period, and any other in which something is overdue or somebody has not been reached. */
const props = defineProps<{ period: { since: string; until: string } }>()
const incidents = useQuery(() => '/incidents', { canWait: true })
const rollCalls = useQuery(() => '/incidents/roll-calls', { canWait: true })
const { query: todos, steps } = useOverdueSteps()

/** Whether some data is missing. The table says so, since an empty column would suggest that everybody is safe. */
const isIncomplete = computed(
  () => [incidents, rollCalls, todos].some(each => each.error.value) || !!todos.data.value?.missing?.includes('intake'),
)

function listUndone(id: string): string[] {
  const owed = steps.value.filter(each => each.subject_id === id && each.kind !== 'roll_call')
  const unreached = (rollCalls.data.value?.unreached ?? []).filter(each => each.incident_id === id)
  const neverReached = (rollCalls.data.value?.never_reached ?? []).filter(
    // A roll call that ended after the period counts as unfinished in it.
    each => each.incident_id === id && toLocalDay(each.closed_at) >= props.period.since,
  )
  return [
    ...neverReached.map(each => [
      t.unreached(nameOfCode(each.community), each.people),
      t.rollCallClosed(formatDateTime(each.closed_at)),
    ]),
    ...unreached.map(({ community, people, due_at: due }) => [
      t.unreached(nameOfCode(community), people),
      isPast(due) && formatDelay(due),
    ]),
    ...owed.map(({ kind, also = [], due_at: due }) => [
      ...[kind, ...also].map(each => todoWords.kinds[each].name),
      formatDelay(due!),
    ]),
  ].map(parts => parts.filter(Boolean).join(' · '))
}

const rows = computed(() => {
  const { since, until } = props.period
  const announced = (incidents.data.value?.items ?? []).flatMap(each => {
    const { incident_id: id, title, starts_at: start, ended_at: end } = each
    const isInPeriod = each.state !== 'dismissed' && toLocalDay(start) < until && (!end || toLocalDay(end) >= since)
    const undone = listUndone(id)
    const course = `${t.began(formatDateTime(start))} · ${formatOutlook(each)}`
    const area = formatArea(each.places, nameOfCode)
    return isInPeriod || undone.length ? { id, title, to: `#${id}`, course, area, lead: each.lead, undone } : []
  })
  const proposed = steps.value
    .filter(each => each.kind === 'incident_proposal')
    .map(({ subject_id: id, title, department: lead }) => ({
      id,
      title,
      to: '',
      course: '',
      area: '',
      lead,
      undone: listUndone(id),
    }))
  return [...proposed, ...announced].sort((a, b) => Number(!a.undone.length) - Number(!b.undone.length))
})
</script>

<template>
  <section v-if="rows.length || isIncomplete">
    <h3>{{ t.incidents }}</h3>
    <p v-if="isIncomplete" class="fault">{{ t.incidentsIncomplete }}</p>
    <table v-if="rows.length" class="table">
      <thead>
        <tr>
          <th scope="col">{{ t.incident }}</th>
          <th scope="col">{{ t.affected }}</th>
          <th scope="col">{{ t.department }}</th>
          <th scope="col">{{ t.undoneNow }}</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="row in rows" :key="row.id">
          <td>
            <a :href="`/desk/incidents${row.to}`">{{ row.title }}</a>
            <p class="soft">{{ row.course }}</p>
          </td>
          <td>{{ row.area }}</td>
          <td>{{ nameOfCode(row.lead) }}</td>
          <td>
            <p v-for="each in row.undone" :key="each" class="undone">{{ each }}</p>
          </td>
        </tr>
      </tbody>
    </table>
  </section>
</template>

<style scoped>
h3 {
  margin: 0 0 var(--gap-2);
  font-size: var(--size-l);
}
.undone {
  color: var(--seal);
  font-weight: 600;
}
</style>
