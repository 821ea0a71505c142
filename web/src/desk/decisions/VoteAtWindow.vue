<script setup lang="ts">
import { computed } from 'vue'
import { read } from '../../api/answers'
import { url } from '../../api/routes'
import { t as ofAssemblies } from '../../decisions/assembly/words'
import { formatDateTime } from '../../time/format'
import Listing from '../../ui/Listing.vue'
import Objections from './Objections.vue'
import TakeObjection from './TakeObjection.vue'

/** A vote at the window: the form for an objection, and those that this clerk has recorded, with their answers. */
const props = defineProps<{ voteId: string }>()
const DAY_MS = 86_400_000
const found = read(() => url('/votes/{vote_id}', { vote_id: props.voteId }))
const vote = found.answer
const until = computed(() => {
  const { published_at, rule_data, roll_objections_until } = vote.value!
  return published_at
    ? new Date(Date.parse(published_at) + rule_data!.publication_days * DAY_MS).toISOString()
    : roll_objections_until
})
</script>

<template>
  <Listing v-if="!vote" :reading="found" :empty="false" nothing="" />
  <article v-else class="stack">
    <h2>{{ vote.title }}</h2>
    <p v-if="until">{{ ofAssemblies.objectUntil(formatDateTime(until)) }} <a :href="`/public/votes/${voteId}`" target="_blank">{{ ofAssemblies.publicPage }}</a></p>
    <TakeObjection :id="voteId" :to="vote.published_at ? 'result' : 'roll'" @taken="found.refresh()" />
    <Objections :vote="vote" />
  </article>
</template>
