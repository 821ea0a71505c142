<script setup lang="ts">
import type { VoteView } from '../../api/types'
import { t } from './words'

/** What was counted, and the way to the public result, which says why in words. */
defineProps<{ vote: VoteView }>()
</script>

<template>
  <section>
    <h3>{{ !vote.outcome!.valid ? t.noQuorum : vote.elected ? t.electionResult : vote.outcome!.passed ? t.passed : t.notPassed }}</h3>
    <dl v-if="vote.totals">
      <div v-for="(number, option) in vote.totals.options" :key="option"><dt>{{ t.options[option] ?? vote.candidates.find(({ code }) => code === option)?.name ?? option }} <b v-if="vote.elected?.elected.includes(String(option))">{{ t.elected }}</b></dt><dd>{{ number }}</dd></div>
    </dl>
    <p><a :href="`/public/votes/${vote.vote_id}`" target="_blank">{{ t.publicResult }}</a></p>
  </section>
</template>

<style scoped>
h3 {
  margin: 0 0 var(--gap-2);
  font-size: var(--size-l);
}
dl {
  display: flex;
  flex-wrap: wrap;
  gap: var(--gap-6);
}
dd {
  margin: 0;
  font-size: var(--size-xl);
  font-weight: 700;
  font-variant-numeric: tabular-nums;
}
dt {
  color: var(--ink-soft);
}
</style>
