<script setup lang="ts">
import { computed } from 'vue'
import { allows } from '../api/actions'
import { url } from '../api/routes'
import type { CaseView } from '../api/types'
import { entries, keep } from '../outbox/outbox'
import { caseTitle } from '../words/title'
import { words } from '../words/words'

/** Who reads a report, and the way to change that. */
const props = defineProps<{ case: CaseView }>()

const isSent = computed(() =>
  entries.value.some(
    ({ caseId, kind, state }) => caseId === props.case.case_id && kind === 'confidentiality' && state === 'waiting',
  ),
)
const note = computed(() => {
  const { confidential, withheld, text } = props.case
  if (withheld) return text ? words.isRedacted : words.isOfAnother
  return confidential ? words.isConfidential : ''
})

function send(step: 'confidentiality' | 'confidentiality/lifting', question: string) {
  const { case_id: caseId, text, category } = props.case
  if (confirm(question))
    void keep({
      kind: 'confidentiality',
      path: url(`/cases/{case_id}/${step}`, props.case),
      title: caseTitle(text, category),
      body: {},
      caseId,
    })
}
</script>

<template>
  <p v-if="note" class="soft">{{ note }}</p>
  <template v-if="!isSent">
    <p v-if="allows(props.case, 'mark_confidential')"><button type="button" class="button plain" @click="send('confidentiality', words.reallyMark)">{{ words.markConfidential }}</button></p>
    <p v-if="allows(props.case, 'lift_confidentiality')"><button type="button" class="button plain" @click="send('confidentiality/lifting', words.reallyLift)">{{ words.liftConfidentiality }}</button></p>
  </template>
</template>
