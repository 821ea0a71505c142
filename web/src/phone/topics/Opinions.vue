<script setup lang="ts">
import type { OpinionView } from '../../api/types'
import { t } from '../../decisions/topics/words'

/** Lists a hearing's opinions and their answers, marking those from the user's `seat`. */
defineProps<{ opinions: OpinionView[]; seat: number | null }>()
</script>

<template>
  <section class="card">
    <h2>{{ t.opinions }}</h2>
    <ul>
      <li v-for="opinion in opinions" :key="opinion.opinion_id">
        <p class="soft">
          {{ t.opinionOf(opinion.seat, t.sides[opinion.side]) }}
          <strong v-if="opinion.seat === seat">· {{ t.own }}</strong>
        </p>
        <p class="user-text">{{ opinion.text }}</p>
        <p v-if="opinion.after_signing" class="soft">{{ t.added }}</p>
        <p v-for="(text, index) in opinion.earlier" :key="index" class="soft user-text">{{ t.earlierWording(text) }}</p>
        <p class="answer">
          <strong>{{ opinion.answer ? t.answers[opinion.answer] : t.unanswered }}</strong>
          {{ opinion.reason }}
        </p>
      </li>
    </ul>
  </section>
</template>

<style scoped>
ul {
  display: grid;
  gap: var(--gap-4);
}
.answer {
  margin-top: var(--gap-1);
  padding-left: var(--gap-3);
  border-left: 3px solid var(--river);
}
</style>
