<script setup lang="ts">
import { defineAsyncComponent } from 'vue'
import { read } from '../../api/answers'
import { api } from '../../api/client'
import { url } from '../../api/routes'
import { isPast } from '../../api/time'
import Row from '../../phone/Row.vue'
import Listing from '../../ui/Listing.vue'
import { moment } from '../../words/time'
import { caseTitle } from '../../words/title'
import { named } from '../../words/words'
import type { CaseSummary } from '../../api/types'
import { standingOf } from './standing'
import { t } from './words'

/** The hotline's calls by number, words or phone, or else the latest. What is typed is in no address, and is not stored. */
const props = defineProps<{ search: string; nothing: string }>()
const Match = defineAsyncComponent(() => import('../cases/Match.vue'))
const [LATEST, MOST_FOUND] = [20, 50]
const calls = read(() => url('/cases', { q: props.search || null, limit: LATEST }), {
  ask: latest =>
    props.search ? api.post('/calls/search', { body: { q: props.search, related: true } }) : api.get(latest),
  isPrivate: true,
})

const noteOf = ({ number, reported_at: at, address, grid }: CaseSummary) =>
  [number, moment(at), address || named(calls.answer.value?.names, grid)].join(' · ')
</script>

<template>
  <Listing :reading="calls" :empty="!!nothing && !calls.answer.value?.items.length" :nothing="nothing">
    <ul class="stack">
      <Row
        v-for="each in calls.answer.value?.items"
        :key="each.case_id"
        :href="`/cases/${each.case_id}`"
        :title="caseTitle(each.excerpt, each.category)"
        :note="noteOf(each)"
        :state="standingOf(each, calls.answer.value?.names)"
        :tone="isPast(each.due_at) ? 'late' : 'done'"
      >
        <template v-if="search" #title><Match :found="each" /></template>
      </Row>
    </ul>
    <p v-if="calls.answer.value?.items.length === MOST_FOUND" class="soft">{{ t.onlySome(MOST_FOUND) }}</p>
    <slot v-if="calls.answer.value?.items.length === 0" name="otherwise" />
  </Listing>
</template>
