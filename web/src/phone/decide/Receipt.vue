<script setup lang="ts">
import { computed, ref } from 'vue'
import { useAction } from '../../api/action'
import type { Answer } from '../../decisions/vote/check'
import { t } from '../../decisions/vote/words'
import type { StoredBallot } from './ballots'

/** What became of a ballot that was cast on this device. */
const props = defineProps<{ kept: StoredBallot; published: boolean; contested?: boolean }>()
defineEmits<{ agree: [] }>()
/** Whoever has agreed with a co-owner has no ballot of their own to look for. */
const isCheckable = computed(() => props.published && props.kept.state !== 'agreed')
const answer = ref<Answer | null>(null)
const checking = useAction()

const check = () =>
  checking.run(
    async () =>
      (answer.value = await (await import('../../decisions/vote/check')).check(props.kept.vote, props.kept.receipt)),
    () => (answer.value = 'unknown'),
  )
</script>

<template>
  <section class="card" :data-state="kept.state">
    <h2>{{ t.standings[kept.state] }}</h2>
    <p v-if="!isCheckable">{{ t.meanings[kept.state] }}</p>
    <button v-if="contested" type="button" class="button main" @click="$emit('agree')">{{ t.agree }}</button>
    <button v-if="isCheckable && !answer" type="button" class="button main" :disabled="checking.busy" @click="check">{{ checking.busy ? t.checking : t.check }}</button>
    <div v-if="answer" role="status" :class="['answer', answer]">
      <p>{{ answer === 'missing' && kept.state === 'unsure' ? t.missingUnsure : t.answers[answer] }}</p>
      <button v-if="answer === 'unknown'" type="button" class="button" :disabled="checking.busy" @click="check">{{ t.check }}</button>
    </div>
    <details v-if="kept.state !== 'sending' && kept.state !== 'agreed'">
      <summary>{{ t.receipt }}</summary>
      <p class="soft">{{ t.receiptHow }}</p>
      <code>{{ kept.receipt }}</code>
    </details>
  </section>
</template>

<style scoped>
h2 {
  color: var(--river);
  font-size: var(--size-xl);
}
[data-state='sending'] h2,
[data-state='unsure'] h2,
[data-state='quarantined'] h2 {
  color: var(--lantern);
}
.answer {
  display: grid;
  gap: var(--gap-3);
  padding: var(--gap-3) var(--gap-4);
  border-radius: var(--round);
  background: var(--river-pale);
}
.answer.missing,
.answer.doubtful {
  background: var(--seal-pale);
}
.answer.unknown {
  background: var(--sunk);
}
summary {
  min-height: var(--touch);
  color: var(--river);
  line-height: var(--touch);
  cursor: pointer;
}
code {
  display: block;
  margin-top: var(--gap-2);
  overflow-wrap: anywhere;
  user-select: all;
}
</style>
