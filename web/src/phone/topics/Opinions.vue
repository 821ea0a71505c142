<script setup lang="ts">
import type { OpinionView } from '../../api/types'
import { t } from '../../decisions/topics/words'

/** Every opinion with its answer; one's own is marked. */
defineProps<{ opinions: OpinionView[]; seat: number | null }>()
</script>

<template>
  <section class="card">
    <h2>{{ t.opinions }}</h2>
    <ul>
      <li v-for="each in opinions" :key="each.opinion_id">
        <p class="soft">{{ t.opinionOf(each.seat, t.sides[each.side]) }}<strong v-if="each.seat === seat"> · {{ t.own }}</strong></p>
        <p class="text">{{ each.text }}</p>
        <p v-if="each.after_signing" class="soft">{{ t.added }}</p>
        <p v-for="(text, at) in each.earlier" :key="at" class="soft text">{{ t.earlierWording(text) }}</p>
        <p class="answer"><strong>{{ each.answer ? t.answers[each.answer] : t.unanswered }}</strong> {{ each.reason }}</p>
      </li>
    </ul>
  </section>
</template>

<style scoped>
ul {
  display: grid;
  gap: var(--gap-4);
}
.text {
  white-space: pre-wrap;
  overflow-wrap: anywhere;
}
.answer {
  margin-top: var(--gap-1);
  padding-left: var(--gap-3);
  border-left: 3px solid var(--river);
}
</style>
