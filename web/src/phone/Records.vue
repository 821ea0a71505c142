<script setup lang="ts">
import { computed } from 'vue'
import { readList } from '../api/answers'
import type { CasePage } from '../api/types'
import { entries } from '../outbox/outbox'
import Listing from '../ui/Listing.vue'
import { words } from '../words/words'
import CaseRows from './CaseRows.vue'
import Frame from './Frame.vue'
import Kept from './Kept.vue'

const cases = readList<CasePage>('/cases?mine=true')
/** What the list of the system does not have yet, or never will: an anonymous report is nobody's. */
const kept = computed(() => {
  const known = new Set(cases.answer.value?.items.map(each => each.case_id))
  return entries.value.filter(({ state, caseId, kind, body }) => state !== 'arrived' || !!body.anonymous || (kind === 'report' && !!caseId && !known.has(caseId) && !cases.answer.value))
})
</script>

<template>
  <Frame>
    <h1>{{ words.records }}</h1>
    <Kept :entries="kept" />
    <Listing :reading="cases" :empty="!cases.answer.value?.items.length && !kept.length" :nothing="words.nothingYet">
      <CaseRows :page="cases.answer.value" />
    </Listing>
  </Frame>
</template>
