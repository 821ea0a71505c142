<script setup lang="ts">
import { computed, onScopeDispose } from 'vue'
import { read } from '../../api/answers'
import { url } from '../../api/routes'
import Listing from '../../ui/Listing.vue'
import Counts from './Counts.vue'
import Entry from './Entry.vue'
import HandIn from './HandIn.vue'
import { t } from './words'

/** The paper ballots of one vote: envelopes are registered while it is open, slips are entered afterwards. */
const props = defineProps<{ voteId: string }>()
const found = read(() => url('/votes/{vote_id}', { vote_id: props.voteId }))
const slips = read(() => url('/votes/{vote_id}/slips', { vote_id: props.voteId }))
const vote = found.answer
const isOpen = computed(() => ['open', 'extended'].includes(vote.value!.state))

/** Colleagues enter slips too. */
const POLL_MS = 5000
const polling = setInterval(() => document.hidden || void Promise.all([found.refresh(), slips.refresh()]), POLL_MS)
onScopeDispose(() => clearInterval(polling))
</script>

<template>
  <Listing v-if="!vote || !slips.answer.value" :reading="vote ? slips : found" :empty="false" nothing="" />
  <article v-else class="paper">
    <header>
      <p class="soft">{{ t.states[vote.state] }}</p>
      <h2>{{ vote.title }}</h2>
    </header>
    <Counts :slips="slips.answer.value" @recorded="slips.refresh" />
    <HandIn v-if="isOpen" :vote="vote" @registered="slips.refresh" />
    <p v-if="vote.mode === 'open'" class="soft">{{ t.openMode }}</p>
    <Entry v-else-if="!isOpen" :vote="vote" :slips="slips" />
  </article>
</template>

<style scoped>
.paper {
  display: grid;
  align-content: start;
  gap: var(--gap-6);
  max-width: 76rem;
  margin: 0 auto;
  padding: var(--gap-6) var(--gap-4);
  grid-template-columns: minmax(0, 1fr);
}
@media (min-width: 60rem) {
  .paper {
    padding: var(--gap-6) var(--gap-8);
  }
}
h2 {
  font-size: var(--size-xl);
}
</style>
