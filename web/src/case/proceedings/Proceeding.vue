<script setup lang="ts">
import { computed, defineAsyncComponent, ref, watch, watchEffect, type Component } from 'vue'
import { errorMessage } from '../../api/action'
import { useQuery } from '../../api/query'
import { url } from '../../api/routes'
import { allows } from '../../api/steps'
import type { CaseView, OrderView } from '../../api/types'
import { stateName } from '../../district/procedures/words'
import { formatFullDate } from '../../time/format'
import BarButtons from '../bar/BarButtons.vue'
import BarForm from '../bar/BarForm.vue'
import { COMMUNITY_DEPARTMENT } from '../steering/dutyUnit'
import { wordingOf, type Wording } from './wording'
import { t } from './words'

/**
 * An application, a mediation or a petition: its conclusion, its own panel, and the forms that all share.
 * A panel gets the props `view` (the record), `caseView` and `order`, and emits `done` after a step.
 */
const props = defineProps<{ caseView: CaseView; order: OrderView | undefined }>()
/** `replaces` names the ordinary steps for which this has its own forms. */
const emit = defineEmits<{
  done: [message?: string]
  replaces: [steps: string[]]
  wording: [wording: Wording | null]
}>()

const PARTS = { application: 'application', dispute: 'mediation', petition: 'petition' } as const
const part = PARTS[props.caseView.restriction!.procedure as keyof typeof PARTS]
const Panel = defineAsyncComponent<Component>(() => import(`../${part}/Panel.vue`))
const ConclusionForm = defineAsyncComponent(() => import('./ConclusionForm.vue'))
const FollowUpForm = defineAsyncComponent(() => import('./FollowUpForm.vue'))

const { data: view, error, refresh } = useQuery(() => url('/cases/{case_id}/proceeding', props.caseView))
watch(() => props.caseView.version, refresh)

const openForm = ref<'' | 'conclusion' | 'followUp'>('')
const conclusion = computed(() => view.value?.proceeding.conclusion)
const isAnswered = computed(() => props.caseView.state === 'answered')
/** An application's decision can be corrected after its handover too. */
const hasResult = computed(() =>
  ['answered', 'checked', 'awaiting_conference', 'closed'].includes(props.caseView.state),
)
/** Enquiries and rescues can end as a repair does. A dispute would skip consent, and a petition its notice. */
const needsOwnForms = computed(() => !props.caseView.danger && (part === 'mediation' || props.caseView.urgency === 'P'))
const usesOwnForms = computed(() => needsOwnForms.value || !!view.value?.proceeding[part] || !!conclusion.value)
const isEnquiry = computed(() => !!props.caseView.traits?.flags?.includes('enquiry'))
/** An application that came as an ordinary report has no papers, but it needs a decision too. */
const needsConclusion = computed(() => usesOwnForms.value || !(props.caseView.danger || isEnquiry.value))
const isLoading = computed(() => !view.value && !(error.value && props.caseView.withheld))
/** The case's state lags slightly behind the order's. */
const isCatchingUp = computed(() => props.order?.state === 'completed' && !hasResult.value)
const canConclude = computed(() => !!view.value && !isCatchingUp.value && allows(view.value, 'conclude'))
const canFollowUp = computed(() => !!view.value && usesOwnForms.value && allows(view.value, 'follow_up'))
/** A bureau may keep the parties' consent in its own files, but a community records it here. */
const lacksParties = computed(
  () =>
    !!view.value &&
    props.caseView.lead === COMMUNITY_DEPARTMENT &&
    allows(view.value, 'open_mediation') &&
    !view.value.proceeding.mediation?.consents?.length,
)
const concludeLabel = computed(() => {
  if (conclusion.value) return hasResult.value ? t.correct : t.finish
  if (lacksParties.value) return t.endWithoutAgreement
  return isAnswered.value ? t.copy : t.parts[part].conclude
})
watchEffect(() =>
  emit('replaces', [
    ...(needsConclusion.value && (canConclude.value || isLoading.value) ? ['complete'] : []),
    ...(canConclude.value && conclusion.value ? ['correct_result'] : []),
    ...(canFollowUp.value ? ['pass_check', 'fail_check'] : []),
    // A paper that is added as an ordinary photo would not reach the window.
    ...(view.value && allows(view.value, 'send_papers') ? ['add_evidence'] : []),
  ]),
)

watchEffect(() => emit('wording', view.value && usesOwnForms.value ? wordingOf(view.value, props.caseView) : null))
// A colleague may take the step first. What was typed stays in the form's draft.
watch([isAnswered, () => props.caseView.cycle], () => (openForm.value = ''))

function onDone() {
  openForm.value = ''
  emit('done')
}

function onConcluded() {
  openForm.value = ''
  emit('done', hasResult.value ? undefined : t.concluded(stateName({ ...props.caseView, state: 'answered' })))
}
</script>

<template>
  <section v-if="view" class="proceeding stack">
    <div v-if="conclusion">
      <h2>{{ t.found(t.findings[conclusion.finding]) }}</h2>
      <p class="soft">{{ formatFullDate(conclusion.on) }} {{ conclusion.reference }}</p>
      <p class="text">{{ view.conclusion_text }}</p>
    </div>
    <Panel :view="view" :case-view="caseView" :order="order" @done="onDone" />
    <p v-if="!conclusion && usesOwnForms && isAnswered && view.findings?.length" class="soft">
      {{ caseView.withheld_parts?.result ? t.conclusionWithheld : t.notRecorded }}
    </p>
    <BarForm v-if="openForm === 'conclusion' && allows(view, 'conclude')">
      <ConclusionForm
        :view="view"
        :part="part"
        :lacks-parties="lacksParties"
        @done="onConcluded"
        @cancel="openForm = ''"
      />
    </BarForm>
    <BarForm v-else-if="openForm === 'followUp' && canFollowUp">
      <FollowUpForm :view="view" :part="part" @done="onDone" @cancel="openForm = ''" />
    </BarForm>
    <BarButtons
      v-else-if="canConclude || canFollowUp"
      v-slot="{ main }"
      :rank="canFollowUp || (needsConclusion && !hasResult) ? 'conclusion' : 'none'"
    >
      <button v-if="canFollowUp" type="button" class="button" :class="{ main }" @click="openForm = 'followUp'">
        {{ t.parts[part].followUp }}
      </button>
      <button
        v-if="canConclude"
        type="button"
        class="button"
        :class="{ main: main && !canFollowUp }"
        @click="openForm = 'conclusion'"
      >
        {{ concludeLabel }}
      </button>
    </BarButtons>
  </section>
  <p v-else-if="error && !caseView.withheld" class="soft">
    {{ errorMessage(error) }}
    <button type="button" class="button plain" @click="refresh()">{{ t.retry }}</button>
  </p>
</template>

<style scoped>
.proceeding {
  padding: var(--gap-4);
  border: 1px solid var(--line);
  border-radius: var(--rounder);
  background: var(--paper);
}
.proceeding :deep(h2) {
  margin: 0;
  font-size: var(--size-m);
}
.proceeding:empty {
  display: none;
}
.text {
  white-space: pre-wrap;
  overflow-wrap: anywhere;
}
</style>
