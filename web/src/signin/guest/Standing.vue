<script setup lang="ts">
import { ref, watch } from 'vue'
import { connection } from '../../outbox/outbox'
import { lookupCodes } from '../../session/erasure'
import { account } from '../../session/session'
import { renewOnce } from './session'
import { t } from './words'

/** Tells a guest how to come back to their reports, and what the register would add. */
withDefaults(defineProps<{ hasReported?: boolean }>(), { hasReported: true })
const code = lookupCodes()[account.value?.account_id ?? '']?.code
const hasOthers = Object.values(lookupCodes()).some(each => each.code !== code)
const link = `${location.origin}/follow#${code}`
const outcome = ref('')
if (code) watch(connection, now => now === 'signed-out' && renewOnce(), { immediate: true })

async function copy() {
  try {
    await navigator.clipboard.writeText(link)
    outcome.value = t.copied
  } catch {
    outcome.value = link
  }
}
</script>

<template>
  <div class="stack standing">
    <a v-if="hasOthers" class="button" href="/follow">{{ t.otherRecords }}</a>
    <section v-if="code && hasReported" class="stack lookup" :aria-label="t.yourCode">
      <h2>{{ t.yourCode }}</h2>
      <p class="code">{{ code }}</p>
      <p>{{ t.keepCode }}</p>
      <button type="button" class="button" @click="copy">{{ t.copyLink }}</button>
      <p class="soft outcome" role="status">{{ outcome }}</p>
    </section>
    <p v-if="code && hasReported" class="soft">{{ t.leaveNumber }}</p>
    <p class="soft">{{ code ? t.limits : t.notRegistered + t.limits }}</p>
  </div>
</template>

<style scoped>
.standing {
  margin-block: var(--gap-4);
}
.lookup {
  padding: var(--gap-4);
  border-radius: var(--rounder);
  background: var(--paper);
}
.code {
  font-size: var(--size-l);
  font-weight: 650;
  letter-spacing: 0.04em;
  user-select: all;
}
.outcome {
  overflow-wrap: anywhere;
}
.outcome:empty {
  display: none;
}
</style>
