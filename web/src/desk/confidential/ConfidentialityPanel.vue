<script setup lang="ts">
import { ref } from 'vue'
import { useAction } from '../../api/action'
import { refreshAll } from '../../api/answers'
import { api } from '../../api/client'
import { url } from '../../api/routes'
import { allows } from '../../api/steps'
import type { CaseReceipt, CaseView } from '../../api/types'
import Notice from '../../case/confidential/Notice.vue'
import { t } from '../../case/confidential/words'
import { ActionForm } from '../../steps/lazyForm'
import { forStep } from '../../steps/redaction'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import KeyCap from '../../ui/KeyCap.vue'
import Sheet from '../../ui/Sheet.vue'
import RedactionForm from './RedactionForm.vue'

/** The confidentiality of the report that is open at the triage desk. */
const props = defineProps<{ id: string; view: CaseView | undefined }>()

const isWriting = ref(false)
const isExcluding = ref(false)
const sending = useAction()
let pendingDecision: ((version: number) => void) | undefined

/** Open the form, which needs the report to be confidential; `then` is a decision that has waited for it. */
async function openRedaction(then?: (version: number) => void) {
  if (props.view && !props.view.confidential) await markConfidential()
  pendingDecision = then
  isWriting.value = true
}

function finishRedaction({ version }: CaseReceipt) {
  isWriting.value = false
  pendingDecision?.(version)
  refreshAll()
}

function finishExclusion() {
  isExcluding.value = false
  refreshAll()
}

const markConfidential = () =>
  sending.run(() => api.post(url('/cases/{case_id}/confidentiality', { case_id: props.id }), {}).then(refreshAll))
defineExpose({ write: openRedaction })
</script>

<template>
  <div class="confidentiality">
    <Notice v-if="view?.confidential" :view="view">
      <button type="button" class="button" @click="openRedaction()">{{ view.redaction ? t.correct : t.write }} <KeyCap of="w" /></button>
      <button v-if="allows(view, 'name_accused')" type="button" class="button" @click="isExcluding = true">{{ t.exclude }}</button>
    </Notice>
    <button v-else-if="view && allows(view, 'mark_confidential')" type="button" class="button plain" @click="markConfidential">{{ t.mark }}</button>
    <ErrorMessage :error="sending.error" />
    <Sheet v-if="view && allows(view, 'name_accused')" v-model="isExcluding" :title="t.exclude"><ActionForm v-if="isExcluding" :view="forStep(view, 'name_accused')" step="name_accused" @done="finishExclusion" @cancel="isExcluding = false" /></Sheet>
    <Sheet v-model="isWriting" :title="t.write"><RedactionForm v-if="isWriting" :id="id" @done="finishRedaction" /></Sheet>
  </div>
</template>

<style scoped>
.confidentiality {
  grid-column: 1 / -1;
}
</style>
