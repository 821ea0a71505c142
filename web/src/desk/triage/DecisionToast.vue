<script setup lang="ts">
import { refusals, undeliveredKeys, pendingDecisions } from '../../case/centre/triageDecisions'
import KeyCap from '../../ui/KeyCap.vue'
import { useKeys } from '../../ui/keys'
import { useTriage } from './state'
import { t } from './words'

// Confirms the last triage decision, and offers to undo it until it is sent.

const { queue, decisions } = useTriage()
useKeys([{ keys: ['z'], name: () => t.undo, handler: decisions.undoLast }])
</script>

<template>
  <p class="told" role="status">
    <template v-if="undeliveredKeys.size">{{ t.sendingLater(undeliveredKeys.size) }}</template>
    <template v-else-if="decisions.notice">
      {{ decisions.notice.text }} {{ pendingDecisions.size > 1 ? t.stillSending(pendingDecisions.size) : '' }}
      <a v-if="decisions.notice.mainCaseId" :href="`/cases/${decisions.notice.mainCaseId}`">{{ t.openMain }}</a>
      <button v-if="pendingDecisions.size" type="button" @click="decisions.undoLast">
        {{ t.undo }}
        <KeyCap of="z" />
      </button>
    </template>
    <button v-else-if="refusals.size" type="button" @click="queue.open(queue.nextReportId())">
      {{ t.cameBack(refusals.size) }}
    </button>
  </p>
</template>

<style scoped>
.told {
  position: fixed;
  right: var(--gap-6);
  bottom: 6.5rem;
  max-width: 28rem;
  padding: var(--gap-3) var(--gap-4);
  border-radius: var(--round);
  background: var(--ink);
  color: var(--paper);
  box-shadow: var(--lift);
}
.told:empty {
  display: none;
}
.told a,
.told button {
  margin-left: var(--gap-3);
  padding: 0;
  border: 0;
  background: none;
  color: inherit;
  font-weight: 650;
  text-decoration: underline;
  cursor: pointer;
}
</style>
