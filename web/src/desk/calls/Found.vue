<script setup lang="ts">
import { defineAsyncComponent } from 'vue'
import { read } from '../../api/answers'
import { api } from '../../api/client'
import { url } from '../../api/routes'
import type { CaseSummary } from '../../api/types'
import { t } from '../../case/calls/words'
import { caseTitle } from '../../district/title'
import { isPast } from '../../time/clock'
import { formatDateTime } from '../../time/format'
import Listing from '../../ui/Listing.vue'
import ListRow from '../../ui/ListRow.vue'
import { named } from '../../words/words'
import { standingOf } from './standing'

/** The hotline's calls by number, words or phone, or else the latest. What is typed is in no address, and is not stored. */
const props = defineProps<{ search: string; nothing: string }>()
const Match = defineAsyncComponent(() => import('../cases/Match.vue'))
const [LATEST, MOST_FOUND] = [20, 50]
const calls = read(() => url('/cases', { q: props.search || null, limit: LATEST }), {
  ask: latest => (props.search ? api.post('/calls/search', { q: props.search, related: true }) : api.get(latest)),
  isPrivate: true,
})

const noteOf = ({ number, reported_at: at, address, grid }: CaseSummary) =>
  [number, formatDateTime(at), address || named(calls.answer.value?.names, grid)].join(' · ')
</script>

<template>
  <Listing :reading="calls" :empty="!!nothing && !calls.answer.value?.items.length" :nothing="nothing">
    <ul class="stack">
      <ListRow
        v-for="each in calls.answer.value?.items"
        :key="each.case_id"
        :href="`/cases/${each.case_id}`"
        :title="caseTitle(each.excerpt, each.category)"
        :note="noteOf(each)"
        :state="standingOf(each, calls.answer.value?.names)"
        :tone="isPast(each.due_at) ? 'late' : 'done'"
      >
        <template v-if="search" #title><Match :found="each" /></template>
      </ListRow>
    </ul>
    <p v-if="calls.answer.value?.items.length === MOST_FOUND" class="soft">{{ t.onlySome(MOST_FOUND) }}</p>
    <slot v-if="calls.answer.value?.items.length === 0" name="otherwise" />
  </Listing>
</template>
