<script setup lang="ts">
import { computed } from 'vue'
import { formatDateTime } from '../../time/format'
import type { Recount } from './verify'
import { t } from './words'

/** Lists the bundle's metadata and hashes for manual comparison. */
const { recount } = defineProps<{ recount: Recount & { head: NonNullable<Recount['head']> } }>()

const facts = computed(() => {
  const { vote, rule, outcome, ballots_root, roll, rule_hash, key } = recount.head
  return {
    period: `${formatDateTime(vote.opened_at)} – ${formatDateTime(vote.closed_at)}`,
    place: vote.place,
    mode: t.modes[vote.mode] ?? vote.mode,
    rule: String(rule.code),
    decided: outcome.decided_by,
    digest: recount.digest,
    root: ballots_root,
    rollRoot: roll.root,
    ruleHash: rule_hash,
    key,
  }
})
</script>

<template>
  <details class="card">
    <summary>{{ t.details }}</summary>
    <p>{{ recount.head.vote.question.text }}</p>
    <dl>
      <div v-for="(value, name) in facts" :key="name">
        <dt>{{ t.facts[name] }}</dt>
        <dd>{{ value }}</dd>
      </div>
    </dl>
  </details>
</template>

<style scoped>
p {
  margin-bottom: var(--gap-4);
}
dl {
  display: grid;
  gap: var(--gap-3);
}
dt {
  color: var(--ink-soft);
  font-size: var(--size-s);
}
dd {
  overflow-wrap: anywhere;
}
</style>
