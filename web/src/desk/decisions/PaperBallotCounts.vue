<script setup lang="ts">
import { read } from '../../api/answers'
import { url } from '../../api/routes'
import Counts from './papers/Counts.vue'
import { t } from './words'

/** The paper ballots of a vote, if there are any. */
const props = defineProps<{ voteId: string }>()
const slips = read(() => url('/votes/{vote_id}/slips', { vote_id: props.voteId })).answer
</script>

<template>
  <section v-if="slips && (slips.handed_in || slips.handed_out)">
    <h3>{{ t.papers }}</h3>
    <Counts :slips="slips" />
  </section>
</template>

<style scoped>
h3 {
  margin: 0 0 var(--gap-2);
  font-size: var(--size-l);
}
</style>
