<script setup lang="ts">
import { computed } from 'vue'
import type { VoteView } from '../api/types'
import { countOf, lines, sentences, verdict, type Count } from './wording'
import { t } from './words'

/** A vote's count in words and bars, and the counts that it has replaced. */
const props = defineProps<{ vote: VoteView; count: Count }>()
const replaced = computed(() =>
  (props.vote.corrections ?? []).flatMap(({ count, reason }) => {
    const then = countOf(count)
    return then ? { reason, sentence: t.before(lines(props.vote, then), verdict(props.vote, then)) } : []
  }),
)
</script>

<template>
  <div class="result">
    <p v-if="vote.void_reason" class="fault">{{ t.isVoid }} {{ vote.void_reason }}</p>
    <p class="verdict">{{ verdict(vote, count) }}</p>
    <p v-for="each in sentences(vote, count)" :key="each">{{ each }}</p>
    <ul>
      <li v-for="({ name, ballots, mark }, at) in lines(vote, count)" :key="at">
        <span>{{ name }} <b v-if="mark">{{ mark }}</b></span>
        <strong>{{ t.ballots(ballots) }}</strong>
        <progress :value="ballots" :max="count.totals.ballots || 1" aria-hidden="true" />
      </li>
    </ul>
    <p v-for="({ sentence, reason }, at) in replaced" :key="at" class="soft">{{ sentence }} {{ reason }}</p>
  </div>
</template>

<style scoped>
.result,
ul {
  display: grid;
  gap: var(--gap-2);
  overflow-wrap: anywhere;
}
.verdict {
  font-size: 1.3em;
  font-weight: 700;
}
li {
  display: grid;
  gap: 0 var(--gap-3);
  grid-template-columns: 1fr auto;
  break-inside: avoid;
}
b {
  color: var(--river);
}
progress {
  width: 100%;
  grid-column: 1 / -1;
  accent-color: var(--river);
}
</style>
