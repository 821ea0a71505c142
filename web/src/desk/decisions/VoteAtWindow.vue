<script setup lang="ts">
import { computed } from 'vue'
import { read } from '../../api/answers'
import { url } from '../../api/routes'
import { t as assemblyWords } from '../../decisions/assembly/words'
import { formatDateTime } from '../../time/format'
import Listing from '../../ui/Listing.vue'
import Objections from './Objections.vue'
import TakeObjection from './TakeObjection.vue'
import { publicationEnd } from './vote/publication'

/** A vote at the window: the form for an objection, and those that this clerk has recorded, with their answers. */
const props = defineProps<{ voteId: string }>()
const found = read(() => url('/votes/{vote_id}', { vote_id: props.voteId }))
const vote = found.answer
const until = computed(() => (vote.value?.published_at ? publicationEnd(vote.value) : vote.value?.roll_objections_until))
</script>

<template>
  <Listing v-if="!vote" :reading="found" :empty="false" nothing="" />
  <article v-else class="stack">
    <h2>{{ vote.title }}</h2>
    <p v-if="until">{{ assemblyWords.objectUntil(formatDateTime(until)) }} <a :href="`/public/votes/${voteId}`" target="_blank">{{ assemblyWords.publicPage }}</a></p>
    <TakeObjection :id="voteId" :to="vote.published_at ? 'result' : 'roll'" @taken="found.refresh()" />
    <Objections :vote="vote" />
  </article>
</template>
