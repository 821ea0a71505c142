<script lang="ts">
import { computed, defineAsyncComponent, provide, ref, shallowRef, watch } from 'vue'
import { errorMessage } from '../../api/action'
import { refreshAll } from '../../api/query'
import { allows } from '../../api/steps'
import type { TriageItem } from '../../api/types'
import type CaseComponent from '../../case/Case.vue'
import { refusals } from '../../case/centre/triageDecisions'
import { t as confidentialWords } from '../../case/confidential/words'
import CaseHold from '../../case/queue/CaseHold.vue'
import { PREFETCHED_FILES } from '../../case/record'
import { HEARING, type Hearing } from '../../case/voice/hearing'
import { caseTitle } from '../../district/caseTitle'
import { preloadComponent } from '../../lib/preload'
import { categories } from '../../session/session'
import KeyCap from '../../ui/KeyCap.vue'
import ActionBar from '../../ui/layout/ActionBar.vue'
import PageLayout from '../../ui/layout/PageLayout.vue'
import { nameOf, named } from '../../words/words'
import ConfidentialityPanel from '../confidential/ConfidentialityPanel.vue'
import { useChoices } from './choices'
import DecisionButtons from './DecisionButtons.vue'
import { caseDetails, prefetchDetails } from './details'
import { useHandling } from './handling'
import HandlingChoice from './HandlingChoice.vue'
import { findUsualLead } from './leads'
import SimilarCases from './SimilarCases.vue'
import { useTriage } from './state'
import { t } from './words'

// Preloaded with the page, because a dispatcher types on as soon as a key opens a dialog.
const DecisionDialogs = preloadComponent(() => import('./DecisionDialogs.vue'))
// The first report can be read and decided before the case's view has loaded.
const Case = shallowRef<typeof CaseComponent>()
import('../../case/Case.vue').then(
  loaded => (Case.value = loaded.default),
  () => {},
)
</script>

<script setup lang="ts">
/** The report that is open in triage: its case, with the decisions in the bar and similar cases in the rail. */
const { report } = defineProps<{ report: TriageItem }>()
const { queue, decisions, merge } = useTriage()

const PlaceSuggestions = defineAsyncComponent(() => import('./PlaceSuggestions.vue'))

/** The steps that have buttons here, which hold a decision back so that it can be undone. */
const OWN_STEPS = ['classify', 'merge', 'refuse', 'ask_reporter', 'split', 'mark_confidential', 'redact']
/** The details of similar cases load after this delay, so that skimming the list stays fast. */
const CONTEXT_DELAY_MS = 400

/** The case, with the list's transcripts. A new transcript does not change the version, so only the list has it. */
const view = computed(() => {
  const loaded = caseDetails.get(report.case_id)?.view
  return loaded && report.transcripts ? { ...loaded, transcripts: report.transcripts } : loaded
})
const hearing = shallowRef<Hearing>()
provide(HEARING, hearing)
provide(PREFETCHED_FILES, id => caseDetails.get(id)?.files)
const refusal = computed(() => refusals.get(report.case_id))
watch(
  () => merge.similarCases,
  (cases, _old, onCleanup) => {
    const references = cases.map(({ case_id }) => ({ case_id, version: 0 }))
    const timer = setTimeout(() => prefetchDetails(references), CONTEXT_DELAY_MS)
    onCleanup(() => clearTimeout(timer))
  },
  { immediate: true },
)

const confidentiality = ref<InstanceType<typeof ConfidentialityPanel>>()
/** The category for which the dispatcher is being asked for a lead. */
const leadless = ref('')

/**
 * Classify the open or ticked reports, and accept the open one's transcript. A single confidential one may first need a
 * redacted version.
 */
function classify(code: string) {
  const category = categories.value.find(item => item.code === code)
  const { lead, targets } = decisions
  const usual = category && findUsualLead(category, targets[0], queue.page?.learned_leads)
  if (category?.department && !lead && !usual && !category.street_leads) {
    leadless.value = code
    return choices.openDialog('lead')
  }
  const written = handling.chosen
  const body = { category: code, ...(lead && { lead: lead.key }), ...(written !== undefined && { written }) }
  const leadName = lead?.name ?? (usual && usual === queue.page?.learned_leads?.[code] && named(queue.names, usual))
  const summary = [nameOf(category) || code, leadName && t.goesTo(leadName)].filter(Boolean).join(' · ')
  const send = (reports: TriageItem[], heard = '') =>
    decisions.decide('classification', body, t.done.classification(summary), reports, heard ? { heard } : {})

  const needsRedaction = (report.confidential || category?.procedure === 'complaint') && !view.value?.redaction
  const isUrgent = report.danger || category?.urgency === 'U'
  const mustRedactFirst = needsRedaction && !isUrgent && !queue.ticked.length && !queue.isCurrentGone
  if (mustRedactFirst) void confidentiality.value?.openRedaction(version => send([{ ...targets[0]!, version }]))
  else if (hearing.value?.isUnseen() && !report.danger && targets.includes(report) && !queue.isCurrentGone) {
    hearing.value.bringIntoView()
    decisions.notify(t.readTranscript)
  } else send(targets, hearing.value?.words())
}
const choices = useChoices(() => view.value, classify)
watch(
  () => choices.dialog,
  name => {
    if (name !== 'lead') leadless.value = ''
  },
)
const handling = useHandling(() => choices.suggestions[0]?.category)
</script>

<template>
  <section class="report-pane" :aria-label="report.number" :data-case="report.case_id">
    <div class="notices">
      <p v-if="refusal" class="fault" role="alert">
        <strong>{{ t.failed }}</strong>
        {{ errorMessage(refusal.problem) }}
      </p>
      <ConfidentialityPanel :id="report.case_id" ref="confidentiality" :key="report.case_id" :view="view" />
    </div>
    <Case v-if="Case && view" :key="report.case_id" :view="view" :without="OWN_STEPS">
      <template #top>
        <CaseHold v-if="!queue.isCurrentGone" :id="report.case_id" />
        <PlaceSuggestions v-if="allows(view, 'correct_place')" :view="view" :text="view.text" @done="refreshAll()" />
      </template>
      <HandlingChoice v-if="handling.isOffered" v-model="handling.isWritten" />
      <p v-if="choices.canRedact">
        <button type="button" class="button" @click="confidentiality?.openRedaction()">
          {{ view.redaction ? confidentialWords.correct : confidentialWords.write }}
          <KeyCap of="w" />
        </button>
      </p>
      <template #rail><SimilarCases /></template>
      <template #actions><DecisionButtons :choices="choices" /></template>
      <template #menu>
        <button type="button" class="button" @click="choices.openDialog('lead')">
          {{ t.chooseLead }}
          <KeyCap of="l" />
        </button>
        <button type="button" class="button" @click="choices.openDialog('mainCase')">{{ t.findMain }}</button>
        <button v-if="choices.canSplit" type="button" class="button" @click="choices.openDialog('split')">
          {{ t.split }}
          <KeyCap of="s" />
        </button>
        <button
          v-if="choices.canMarkConfidential"
          type="button"
          class="button"
          @click="confidentiality?.markConfidential()"
        >
          {{ confidentialWords.mark }}
        </button>
        <button type="button" class="button" @click="choices.openDialog('refusal')">
          {{ t.refuse }}
          <KeyCap of="r" />
        </button>
      </template>
    </Case>
    <!-- On a slow line or offline, the list's own words are enough to decide. -->
    <PageLayout v-else :heading="caseTitle(report.excerpt || report.text, report)" :rail-label="t.similar">
      <template #above>
        <span class="soft">{{ report.number }}</span>
      </template>
      <template #meta>{{ report.address || named(queue.names, report.mention?.code ?? report.grid) }}</template>
      <HandlingChoice v-if="handling.isOffered" v-model="handling.isWritten" />
      <template #rail><SimilarCases /></template>
      <template #bar>
        <ActionBar :label="t.choose"><DecisionButtons :choices="choices" /></ActionBar>
      </template>
    </PageLayout>
    <DecisionDialogs :leadless="leadless" v-model="choices.dialog" :view="view" @classify="classify" />
  </section>
</template>

<style scoped>
.notices > :deep(p) {
  margin: var(--gap-3) var(--pad) 0;
}
@media screen and (min-width: 60rem) {
  .report-pane {
    display: grid;
    height: 100%;
    grid-template: auto minmax(0, 1fr) / minmax(0, 1fr);
  }
}
</style>
