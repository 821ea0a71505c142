<script setup lang="ts">
import type { VoteView } from '../../api/types'
import { t } from './words'

/** What was counted, and the inequality that decided. */
defineProps<{ vote: VoteView }>()
</script>

<template>
  <section>
    <h3>{{ vote.outcome!.passed ? t.passed : vote.outcome!.valid ? t.notPassed : t.noQuorum }}</h3>
    <dl v-if="vote.totals">
      <div v-for="(number, option) in vote.totals.options" :key="option"><dt>{{ t.options[option] ?? vote.candidates.find(({ code }) => code === option)?.name ?? option }}</dt><dd>{{ number }}</dd></div>
    </dl>
    <p class="soft">{{ vote.outcome!.decided_by }}</p>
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
