<script setup lang="ts">
import { computed, defineAsyncComponent, ref, watch } from 'vue'
import { allows } from '../../api/steps'
import type { CaseView, OrderView, ProceedingView } from '../../api/types'
import { readNames } from '../../district/names'
import { navigateWithPrefill } from '../../place/prefill'
import { account, hasRole } from '../../session/session'
import { ActionForm } from '../../steps/lazyForm'
import BarButtons from '../bar/BarButtons.vue'
import BarForm from '../bar/BarForm.vue'
import PersonList from '../proceedings/PersonList.vue'
import { useCasePersons } from '../proceedings/persons'
import { useApplicantNames } from './applicantNames'
import PaperList from './PaperList.vue'
import { t as sending } from './sending/words'
import { describeProgress, describeRemedy, isBeingDecided, openRequest } from './status'
import { t } from './words'

/** An application's applicant, papers and print-outs. One that came as an ordinary report has no papers. */
const props = defineProps<{ view: ProceedingView; caseView: CaseView; order: OrderView | undefined }>()
const emit = defineEmits<{ done: [] }>()

const Sheet = defineAsyncComponent(() => import('./Sheet.vue'))
const EarlierDecisions = defineAsyncComponent(() => import('./EarlierDecisions.vue'))
const SendPapers = defineAsyncComponent(() => import('./SendPapers.vue'))
const StepForm = defineAsyncComponent(() => import('./StepForm.vue'))

void readNames()
const persons = useCasePersons(props.view.case_id)
const isHandler = hasRole('clerk') || hasRole('dispatcher') || hasRole('department') || !!props.order
const application = computed(() => props.view.proceeding.application)
const applicant = computed(() => props.view.proceeding.persons?.find(({ part }) => part === 'applicant')?.person_id)
const nameOfApplicant = useApplicantNames()
const ownApplicant = computed(
  () =>
    props.caseView.mine &&
    hasRole('resident') &&
    applicant.value &&
    nameOfApplicant(props.view.case_id, applicant.value),
)
const isAtWindow = hasRole('clerk') && !props.caseView.mine
const mayApplyAgain = computed(
  () =>
    props.view.proceeding.conclusion?.finding === 'refused' &&
    !isBeingDecided(props.caseView) &&
    hasRole('resident') &&
    (props.caseView.mine || applicant.value === account.value?.account_id),
)
const applyAgain = () => navigateWithPrefill(`/apply/${application.value!.item.code}`, { applicant: applicant.value })
const request = computed(() => openRequest(props.caseView))
const advice = computed(
  () => describeProgress(props.view.proceeding, props.caseView) || describeRemedy(props.view.proceeding.conclusion),
)
const step = ref<
  '' | 'supply' | 'check' | 'discontinue' | 'passOn' | 'send' | 'ask' | 'answer' | 'void' | 'withdraw' | 'takeBack'
>(location.hash === '#supply' && allows(props.view, 'supply_papers') ? 'supply' : '')
const isLeftWithWindow = computed(
  () => allows(props.view, 'discontinue') && props.caseView.absences?.some(({ cause }) => cause === 'deceased'),
)
const takeBackStep = computed(() => {
  if (!hasRole('clerk')) return ''
  if (allows(props.caseView, 'withdraw')) return 'withdraw'
  return isBeingDecided(props.caseView) && allows(props.caseView, 'add_text') ? 'takeBack' : ''
})
watch(
  () => isBeingDecided(props.caseView),
  () => (step.value = ''),
)

function onDone() {
  step.value = ''
  emit('done')
}
</script>

<template>
  <div v-if="application">
    <h2>{{ application.item.name }}</h2>
    <p v-if="ownApplicant">
      {{ t.applicant }}
      <strong>{{ ownApplicant }}</strong>
    </p>
    <p v-if="!(caseView.mine && view.proceeding.conclusion)" class="soft">{{ application.item.eligibility }}</p>
  </div>
  <PersonList
    v-if="isHandler && !caseView.withheld && !caseView.anonymous"
    :persons="persons"
    :label="isAtWindow && caseView.channel === 'app' ? sending.showBoth : t.showApplicant"
  />
  <p v-if="persons.submitter">
    {{ sending.submitter }}
    <strong>{{ persons.submitter.name }}</strong>
    {{ ' ' }}
    <a v-if="persons.submitter.phone" :href="`tel:${persons.submitter.phone}`">{{ persons.submitter.phone }}</a>
  </p>
  <template v-if="application">
    <p v-if="advice">{{ advice }}</p>
    <p v-if="request">
      <strong>{{ t.asked(request) }}</strong>
    </p>
    <p v-if="application.voided" class="missing">{{ t.voided }}</p>
    <PaperList :case-view="caseView" :application="application" @done="emit('done')" />
    <EarlierDecisions
      v-if="isAtWindow && applicant"
      :applicant="applicant"
      :except="view.case_id"
      :service="application.item.code"
    />
    <p v-if="order?.state === 'offered'" class="soft">{{ t.signFirst }}</p>
    <BarForm v-if="step">
      <ActionForm v-if="step === 'answer'" :view="caseView" step="answer_question" @done="onDone" @cancel="step = ''" />
      <ActionForm v-else-if="step === 'withdraw'" :view="caseView" step="withdraw" @done="onDone" @cancel="step = ''" />
      <SendPapers
        v-else-if="step === 'send'"
        :case-id="view.case_id"
        :application="application"
        @done="onDone"
        @cancel="step = ''"
      />
      <StepForm
        v-else
        :case-id="view.case_id"
        :application="application"
        :step="step"
        @done="onDone"
        @cancel="step = ''"
      />
    </BarForm>
    <button
      v-else-if="allows(view, 'send_papers')"
      type="button"
      class="button unprinted"
      :class="{ main: application.missing?.length }"
      @click="step = 'send'"
    >
      {{ sending.addPapers }}
    </button>
    <button v-else-if="mayApplyAgain" type="button" class="button unprinted" @click="applyAgain">
      {{ sending.applyAgain }}
    </button>
    <div v-else-if="isHandler" class="wrap unprinted">
      <Sheet :view="view" :case-view="caseView" :application="application" />
      <BarButtons v-if="isLeftWithWindow" v-slot="{ main }" rank="procedure">
        <button type="button" class="button" :class="{ main }" @click="step = 'discontinue'">
          {{ sending.discontinue }}
        </button>
      </BarButtons>
      <button v-else-if="allows(view, 'discontinue')" type="button" class="button" @click="step = 'discontinue'">
        {{ sending.discontinue }}
      </button>
      <button
        v-if="isLeftWithWindow && (allows(view, 'check_papers') || allows(view, 'supply_papers'))"
        type="button"
        class="button"
        @click="step = 'passOn'"
      >
        {{ sending.passOn }}
      </button>
      <BarButtons v-else-if="allows(view, 'check_papers')" v-slot="{ main }" rank="procedure">
        <button type="button" class="button" :class="{ main }" @click="step = 'check'">{{ sending.check }}</button>
      </BarButtons>
      <BarButtons v-else-if="allows(view, 'supply_papers')" v-slot="{ main }" rank="procedure">
        <button type="button" class="button" :class="{ main }" @click="step = 'supply'">
          {{ t.supply }}
        </button>
      </BarButtons>
      <button
        v-if="request && allows(caseView, 'answer_question')"
        type="button"
        class="button"
        @click="step = 'answer'"
      >
        {{ t.answer }}
      </button>
      <button v-if="allows(caseView, 'ask_by_department')" type="button" class="button" @click="step = 'ask'">
        {{ t.ask }}
      </button>
      <button v-if="allows(view, 'void_certificate')" type="button" class="button plain" @click="step = 'void'">
        {{ t.voidCertificate }}
      </button>
      <button v-if="takeBackStep" type="button" class="button plain" @click="step = takeBackStep">
        {{ t.takeBack }}
      </button>
    </div>
  </template>
  <p v-else-if="advice">{{ advice }}</p>
</template>

<style scoped>
.missing {
  color: var(--lantern);
}
</style>
