<script setup lang="ts">
import { computed } from 'vue'
import { useQuery } from '../../api/query'
import { url } from '../../api/routes'
import type { Overview } from '../../api/types'
import { hasRole } from '../../session/session'
import { useOverdueSteps } from '../incidents/overdue'
import { ownArea } from './area'
import { describeDanger, describeIncident, describeLate, describeOverdueStep, describeProblem } from './concerns'
import Concerns from './Concerns.vue'
import { reloadOnChange } from './following'
import { readGrowth, TREND_PAUSE_MS } from './growth'
import type { Ranges } from './periods'

/** Collects the rows of 需要关注 for a desk, limited to those that the user may open. */
const props = defineProps<{ overview: Overview; ranges: Ranges; revision: string }>()
const MAX_PROBLEMS = 2

const incidents = useQuery(() => '/incidents')
const overdue = useOverdueSteps()
const growth = ownArea()
  ? null
  : readGrowth(
      () => props.ranges,
      () => props.revision,
    )
const problems =
  ownArea() && !hasRole('committee')
    ? null
    : useQuery(() => url('/recurring-problems', { view: 'largest' }), {
        skipRefreshAll: true,
        canWait: true,
      })
reloadOnChange(() => props.revision, incidents.refresh)
reloadOnChange(() => props.revision, overdue.query.refresh)
if (problems) reloadOnChange(() => props.revision, problems.refresh, TREND_PAUSE_MS)

const concerns = computed(() => [
  ...(props.overview.dangers ?? []).map(describeDanger),
  ...overdue.steps.value.map(describeOverdueStep),
  ...(incidents.data.value?.items ?? []).filter(each => !each.ended_at).map(describeIncident),
  ...describeLate(props.overview),
  ...(growth?.value ?? []),
  ...(problems?.data.value?.items ?? [])
    .filter(each => each.recent || each.open)
    .slice(0, MAX_PROBLEMS)
    .map(describeProblem),
])
</script>

<template>
  <Concerns :concerns="concerns" />
</template>
