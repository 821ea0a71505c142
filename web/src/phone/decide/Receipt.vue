<script setup lang="ts">
import { computed, ref } from 'vue'
import { useAction } from '../../api/action'
import type { EntitlementView } from '../../api/types'
import type { ReceiptStatus } from '../../decisions/vote/check'
import { t } from '../../decisions/vote/words'
import BallotOwner from './BallotOwner.vue'
import type { StoredBallot } from './ballots'

/** Shows the state and receipt of a ballot cast on this device, and checks that it was counted. */
const props = defineProps<{
  ballot: StoredBallot
  entitlement: EntitlementView | undefined
  secret: boolean
  published: boolean
  contested?: boolean
}>()
defineEmits<{ agree: [] }>()
/** A voter who agreed with a co-owner has no ballot of their own to check. */
const isCheckable = computed(() => props.published && props.ballot.state !== 'agreed')
/** A receipt's code reveals the choice, so a secret ballot's code is never shown beside its owner's name. */
const showsCode = computed(
  () => !['sending', 'agreed'].includes(props.ballot.state) && !(props.secret && props.entitlement?.owner),
)
const checkResult = ref<ReceiptStatus | null>(null)
const checking = useAction()

async function verify() {
  try {
    const { verifyReceipt } = await import('../../decisions/vote/check')
    checkResult.value = await verifyReceipt(props.ballot.vote, props.ballot.receipt)
  } catch {
    checkResult.value = 'unknown'
  }
}
</script>

<template>
  <section class="card" :data-state="ballot.state">
    <BallotOwner :entitlement="entitlement" />
    <h2>{{ t.standings[ballot.state] }}</h2>
    <p v-if="!isCheckable">{{ t.meanings[ballot.state] }}</p>
    <button v-if="contested" type="button" class="button main" @click="$emit('agree')">{{ t.agree }}</button>
    <button
      v-if="isCheckable && !checkResult"
      type="button"
      class="button main"
      :disabled="checking.busy"
      @click="checking.run(verify)"
    >
      {{ checking.busy ? t.checking : t.check }}
    </button>
    <div v-if="checkResult" role="status" :class="['answer', checkResult]">
      <p>{{ checkResult === 'missing' && ballot.state === 'unsure' ? t.missingUnsure : t.answers[checkResult] }}</p>
      <button
        v-if="checkResult === 'unknown'"
        type="button"
        class="button"
        :disabled="checking.busy"
        @click="checking.run(verify)"
      >
        {{ t.check }}
      </button>
    </div>
    <details v-if="showsCode">
      <summary>{{ t.receipt }}</summary>
      <p class="soft">{{ t.receiptHow }}</p>
      <code>{{ ballot.receipt }}</code>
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
[data-state='destroyed'] h2,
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
.answer.inSubtotal,
.answer.destroyed,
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
