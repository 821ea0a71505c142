<script setup lang="ts">
import { computed } from 'vue'
import type { VoteView } from '../../api/types'
import { extractCount, resultRows, describeShares, describeNextStep, describeOutcome, type Count } from './wording'
import { t } from './words'

/** Shows a vote's count, and earlier counts that were corrected. A void or inquorate count has no bars. */
const props = defineProps<{ vote: VoteView; count: Count }>()
const hasEffect = computed(() => props.count.outcome.valid && !props.vote.void_reason)
const correctedCounts = computed(() =>
  (props.vote.corrections ?? []).flatMap(({ count, reason }) => {
    const earlier = extractCount(count)
    return earlier
      ? { reason, sentence: t.before(resultRows(props.vote, earlier), describeOutcome(props.vote, earlier)) }
      : []
  }),
)
</script>

<template>
  <div class="result">
    <p v-if="vote.void_reason" class="fault">{{ t.isVoid }} {{ vote.void_reason }}</p>
    <p class="verdict">{{ describeOutcome(vote, count) }}</p>
    <p v-for="each in describeShares(vote, count)" :key="each">{{ each }}</p>
    <p v-if="!count.outcome.valid">{{ vote.candidates.length ? t.electsNobody : t.decidesNothing }}</p>
    <ul>
      <li
        v-for="({ name, ballots, mark }, index) in resultRows(vote, count)"
        :key="index"
        :class="{ ruled: !hasEffect }"
      >
        <span>
          {{ name }}
          <b v-if="mark">{{ mark }}</b>
        </span>
        <strong>{{ t.ballots(ballots) }}</strong>
        <progress v-if="hasEffect" :value="ballots" :max="count.totals.ballots || 1" aria-hidden="true" />
      </li>
    </ul>
    <p v-if="describeNextStep(vote)">{{ describeNextStep(vote) }}</p>
    <p v-for="({ sentence, reason }, index) in correctedCounts" :key="index" class="soft">
      {{ sentence }} {{ reason }}
    </p>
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
.ruled {
  border-bottom: 1px solid var(--line);
}
b {
  color: var(--river);
}
progress {
  width: 100%;
  grid-column: 1 / -1;
}
@media print {
  .result,
  ul {
    gap: 1mm;
    line-height: 1.3;
  }
  .verdict {
    font-size: 1.1em;
  }
  ul {
    font-size: 12pt;
  }
  progress {
    height: 2mm;
  }
}
</style>
