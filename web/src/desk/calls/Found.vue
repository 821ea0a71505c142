<script setup lang="ts">
import { read } from '../../api/answers'
import { api } from '../../api/client'
import { url } from '../../api/routes'
import { awaitsRedirect, stateInList } from '../../case/state'
import Row from '../../phone/Row.vue'
import Listing from '../../ui/Listing.vue'
import { moment } from '../../words/time'
import { caseTitle } from '../../words/title'
import { named, words } from '../../words/words'
import type { CaseSummary } from '../../api/types'

/** The hotline's calls by number, words or phone, or else the latest. What is typed is in no address, and is not stored. */
const props = defineProps<{ search: string; nothing: string }>()
const LATEST = 20
const calls = read(() => url('/cases', { q: props.search || null, limit: LATEST }), {
  ask: latest => (props.search ? api.post('/calls/search', { body: { q: props.search } }) : api.get(latest)),
  isPrivate: true,
})

const noteOf = ({ number, reported_at: at, address, grid }: CaseSummary) =>
  [number, moment(at), address || named(calls.answer.value?.names, grid)].join(' · ')
const stateOf = (each: CaseSummary) => {
  const lead = each.lead && !awaitsRedirect(each) && named(calls.answer.value?.names, each.lead)
  return [stateInList(each), lead, each.due_at && words.dueBy(moment(each.due_at))].filter(Boolean).join(' · ')
}
</script>

<template>
  <Listing :reading="calls" :empty="!calls.answer.value?.items.length" :nothing="nothing">
    <ul class="stack">
      <Row
        v-for="each in calls.answer.value?.items"
        :key="each.case_id"
        :href="`/cases/${each.case_id}`"
        :title="caseTitle(each.excerpt, each.category)"
        :note="noteOf(each)"
        :state="stateOf(each)"
      />
    </ul>
  </Listing>
</template>
