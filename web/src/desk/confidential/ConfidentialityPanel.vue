<script setup lang="ts">
import { defineAsyncComponent, ref } from 'vue'
import { useAction } from '../../api/action'
import { api } from '../../api/client'
import { refreshAll } from '../../api/query'
import { url } from '../../api/routes'
import type { CaseReceipt, CaseView } from '../../api/types'
import { t } from '../../case/confidential/words'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import { useKeys } from '../../ui/keys'
import Sheet from '../../ui/Sheet.vue'

const RedactionForm = defineAsyncComponent(() => import('./RedactionForm.vue'))

/** Marks the report that is open in triage as confidential, and takes its version for the department. */
const props = defineProps<{ id: string; view: CaseView | undefined }>()

const isRedacting = ref(false)
const sending = useAction()
let onRedactionSaved: ((version: number) => void) | undefined

/** Mark the report as confidential if necessary, then open the form. `onSaved` gets the case's new version. */
async function openRedaction(onSaved?: (version: number) => void) {
  if (props.view && !props.view.confidential) await markConfidential()
  onRedactionSaved = onSaved
  isRedacting.value = true
}

function finishRedaction({ version }: CaseReceipt) {
  isRedacting.value = false
  onRedactionSaved?.(version)
  refreshAll()
}

const markConfidential = () =>
  sending.run(() => api.post(url('/cases/{case_id}/confidentiality', { case_id: props.id }), {}).then(refreshAll))

function redactIfConfidential() {
  if (props.view?.confidential) void openRedaction()
}
useKeys([{ keys: ['w'], name: () => t.write, handler: redactIfConfidential }])
defineExpose({ openRedaction, markConfidential })
</script>

<template>
  <ErrorMessage :error="sending.error" />
  <Sheet v-model="isRedacting" :title="t.dialogTitle">
    <RedactionForm v-if="isRedacting" :id="id" @done="finishRedaction" />
  </Sheet>
</template>
