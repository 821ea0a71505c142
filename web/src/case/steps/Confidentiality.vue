<script setup lang="ts">
import { computed } from 'vue'
import { url } from '../../api/routes'
import { allows } from '../../api/steps'
import type { CaseView } from '../../api/types'
import { caseTitle } from '../../district/caseTitle'
import { enqueue } from '../../outbox/outbox'
import { useUnseen } from '../../outbox/unseen'
import { t } from './words'

/** 保密: buttons that set or lift a report's confidentiality. Works offline. */
const props = defineProps<{ case: CaseView }>()

const unseen = useUnseen()
const isQueued = computed(() =>
  unseen.value.some(({ caseId, kind }) => caseId === props.case.case_id && kind === 'confidentiality'),
)

function confirmAndSend(step: 'confidentiality' | 'confidentiality/lifting', question: string) {
  const { case_id: caseId, text } = props.case
  if (confirm(question))
    void enqueue({
      kind: 'confidentiality',
      path: url(`/cases/{case_id}/${step}`, props.case),
      title: caseTitle(text, props.case),
      body: {},
      caseId,
    })
}
</script>

<template>
  <template v-if="!isQueued">
    <button
      v-if="allows(props.case, 'mark_confidential')"
      type="button"
      class="button plain"
      @click="confirmAndSend('confidentiality', t.reallyMark)"
    >
      {{ t.markConfidential }}
    </button>
    <button
      v-if="allows(props.case, 'lift_confidentiality')"
      type="button"
      class="button plain"
      @click="confirmAndSend('confidentiality/lifting', t.reallyLift)"
    >
      {{ t.liftConfidentiality }}
    </button>
  </template>
</template>
