<script setup lang="ts">
import { computed, defineAsyncComponent, ref, watch, watchEffect } from 'vue'
import { errorMessage } from '../../api/action'
import type { TriageItem } from '../../api/types'
import { refusals } from '../../case/centre/triageDecisions'
import CaseHold from '../../case/queue/CaseHold.vue'
import { PlaceMap } from '../../map/placeMap'
import { categories } from '../../session/session'
import { nameOf } from '../../words/words'
import StatusLabel from '../cases/StatusLabel.vue'
import ConfidentialityPanel from '../confidential/ConfidentialityPanel.vue'
import DecisionBar from './DecisionBar.vue'
import { caseDetails, prefetchDetails } from './details'
import ReportDetails from './ReportDetails.vue'
import SimilarCases from './SimilarCases.vue'
import { useTriage } from './state'
import { t } from './words'

const EarlierCases = defineAsyncComponent(() => import('../../case/EarlierCases.vue'))

/** The report that is open in triage, with its context and the decision buttons. */
const { report } = defineProps<{ report: TriageItem }>()
const { queue, selection, decisions, merge } = useTriage()

const view = computed(() => caseDetails.get(report.case_id)?.view)
const refusal = computed(() => refusals.get(report.case_id))
const supervision = computed(() => queue.currentRow?.tasks.find(task => task.kind === 'supervised'))

/** The map, the history and details of similar cases load after this delay, so that skimming the queue stays fast. */
const CONTEXT_DELAY_MS = 400
const isContextShown = ref(false)
watch(
  () => report.case_id,
  (_new, _old, onCleanup) => {
    isContextShown.value = false
    const timer = setTimeout(() => (isContextShown.value = true), CONTEXT_DELAY_MS)
    onCleanup(() => clearTimeout(timer))
  },
  { immediate: true },
)
/** Once shown, the map stays: moving it is much cheaper than building it for each report. */
const isMapShown = ref(false)
watch(isContextShown, () => (isMapShown.value = true), { once: true })
watchEffect(
  () => {
    if (isContextShown.value) prefetchDetails(merge.similarCases.map(({ case_id }) => ({ case_id, version: 0 })))
  },
  { flush: 'post' },
)

const confidentiality = ref<InstanceType<typeof ConfidentialityPanel>>()

/** Classify the open or selected reports. A single confidential one may first need a redacted version. */
function classify(code: string) {
  const category = categories.value.find(item => item.code === code)
  const { lead, targets } = decisions
  const body = { category: code, ...(lead && { lead: lead.key }) }
  const summary = [nameOf(category) || code, lead && t.goesTo(lead.name)].filter(Boolean).join(' · ')
  const send = (reports: TriageItem[]) =>
    decisions.decide('classification', body, t.done.classification(summary), reports)

  const needsRedaction = (report.confidential || category?.procedure === 'complaint') && !view.value?.redaction
  const isUrgent = report.danger || category?.urgency === 'U'
  const mustRedactFirst = needsRedaction && !isUrgent && !selection.ids.size && !queue.isCurrentGone
  if (mustRedactFirst) void confidentiality.value?.openRedaction(version => send([{ ...targets[0]!, version }]))
  else send(targets)
}
</script>

<template>
  <div class="open">
    <div class="stack">
      <p v-if="refusal" class="fault" role="alert">
        <strong>{{ t.kinds.failed }}</strong>
        {{ errorMessage(refusal.problem) }}
      </p>
      <p v-if="queue.isCurrentGone" class="notice" role="status">{{ t.gone(report.number) }}</p>
      <CaseHold v-else :id="report.case_id" :key="report.case_id" />
      <ReportDetails :item="report" :names="queue.names" :details="caseDetails.get(report.case_id)" />
      <p v-if="supervision">
        <StatusLabel tone="waiting">{{ t.kinds.supervised }}</StatusLabel>
        {{ ' ' }}
        <a :href="`/cases/${report.case_id}`">{{ supervision.detail }}</a>
      </p>
      <ConfidentialityPanel
        :id="report.case_id"
        ref="confidentiality"
        :key="`confidentiality ${report.case_id}`"
        :view="view"
      />
      <PlaceMap v-if="isMapShown" :point="view?.point" :grid="report.grid" />
    </div>
    <div class="stack">
      <SimilarCases v-if="merge.similarCases.length" />
      <p v-else class="soft">{{ t.noSimilar }}</p>
      <EarlierCases v-if="isContextShown" :case-id="report.case_id" />
    </div>
  </div>
  <DecisionBar :view="view" @classify="classify" @mark-confidential="confidentiality?.markConfidential()" />
</template>

<style scoped>
.open {
  display: grid;
  align-content: start;
  align-items: start;
  gap: var(--gap-6);
  overflow: auto;
  padding: var(--gap-6) var(--gap-8);
}
.notice {
  padding: var(--gap-2) var(--gap-4);
  border-radius: var(--round);
  background: var(--lantern-pale);
  color: var(--lantern);
}
@media (min-width: 80rem) {
  .open {
    grid-template-columns: minmax(0, 1fr) 19rem;
  }
}
@media (max-width: 47.99rem) {
  .open {
    padding-inline: var(--gap-4);
  }
}
</style>
