<script setup lang="ts">
import { defineAsyncComponent, ref } from 'vue'
import { useAction } from '../../api/action'
import { api } from '../../api/client'
import { refreshAll } from '../../api/query'
import { url } from '../../api/routes'
import { allows } from '../../api/steps'
import type { CaseReceipt, CaseView } from '../../api/types'
import ConfidentialNotice from '../../case/confidential/ConfidentialNotice.vue'
import { t } from '../../case/confidential/words'
import { ActionForm } from '../../steps/lazyForm'
import { withInitialValues } from '../../steps/redaction'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import KeyCap from '../../ui/KeyCap.vue'
import { useKeys } from '../../ui/keys'
import Sheet from '../../ui/Sheet.vue'

const RedactionForm = defineAsyncComponent(() => import('./RedactionForm.vue'))

/** The confidentiality of the report that is open at the triage desk. */
const props = defineProps<{ id: string; view: CaseView | undefined }>()

const isRedacting = ref(false)
const isExcluding = ref(false)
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

function finishExclusion() {
  isExcluding.value = false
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
  <ConfidentialNotice v-if="view?.confidential" :view="view">
    <button type="button" class="button" @click="openRedaction()">
      {{ view.redaction ? t.correct : t.write }}
      <KeyCap of="w" />
    </button>
    <button v-if="allows(view, 'name_accused')" type="button" class="button" @click="isExcluding = true">
      {{ t.exclude }}
    </button>
  </ConfidentialNotice>
  <ErrorMessage :error="sending.error" />
  <Sheet v-if="view && allows(view, 'name_accused')" v-model="isExcluding" :title="t.exclude">
    <ActionForm
      v-if="isExcluding"
      :view="withInitialValues(view, 'name_accused')"
      step="name_accused"
      @done="finishExclusion"
      @cancel="isExcluding = false"
    />
  </Sheet>
  <Sheet v-model="isRedacting" :title="t.dialogTitle">
    <RedactionForm v-if="isRedacting" :id="id" @done="finishRedaction" />
  </Sheet>
</template>
