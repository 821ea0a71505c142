<script setup lang="ts">
import { computed, defineAsyncComponent, ref, watch } from 'vue'
import { useAction } from '../../api/action'
import { useQuery } from '../../api/query'
import { url } from '../../api/routes'
import { allows } from '../../api/steps'
import type { CaseView, OrderView, ProceedingView } from '../../api/types'
import { hasRole } from '../../session/session'
import { formatFullDate } from '../../time/format'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import BarButtons from '../bar/BarButtons.vue'
import BarForm from '../bar/BarForm.vue'
import PersonList from '../proceedings/PersonList.vue'
import { useCasePersons } from '../proceedings/persons'
import { t } from './words'

/** 人民调解: the parties, their consent and their meetings. */
const props = defineProps<{ view: ProceedingView; caseView: CaseView; order: OrderView | undefined }>()
const emit = defineEmits<{ done: [] }>()

const PartiesForm = defineAsyncComponent(() => import('./PartiesForm.vue'))
const MeetingForm = defineAsyncComponent(() => import('./MeetingForm.vue'))
const ReferralForm = defineAsyncComponent(() => import('./ReferralForm.vue'))
const OutcomeSheet = defineAsyncComponent(() => import('./OutcomeSheet.vue'))

const isCommunity = hasRole('clerk') || hasRole('committee')
const isStaff = isCommunity || ['grid_worker', 'department', 'dispatcher', 'inspector'].some(role => hasRole(role))
const persons = useCasePersons(props.view.case_id)
const orders = isCommunity ? useQuery(() => url('/cases/{case_id}/orders', { case_id: props.view.case_id })).data : null
const openForm = ref<'' | 'parties' | 'meeting' | 'referral'>('')
const opening = useAction()

const record = computed(() => props.view.proceeding)
const mediation = computed(() => record.value.mediation)
const consents = computed(() => mediation.value?.consents ?? [])
const isDeclined = computed(() => consents.value.some(({ agrees }) => !agrees))
const meetingDays = computed(() => mediation.value?.meetings?.map(({ on }) => formatFullDate(on)) ?? [])
const layMediator = computed(() => record.value.persons?.find(({ part }) => part === 'mediator'))
const mediatorName = computed(() => props.view.mediator_name || persons.nameOf(layMediator.value?.person_id))
/** A department has no register, so it can only go on with the parties that the community has named. */
const canOpen = computed(() => allows(props.view, 'open_mediation') && (isCommunity || consents.value.length > 0))
const returnableOrder = computed(() => orders?.value?.items.find(each => allows(each, 'return')))
const isConcluded = computed(
  () => !!record.value.conclusion && !['classified', 'in_progress', 'suspended'].includes(props.caseView.state),
)
const sheets = computed(() =>
  [
    { conclusion: record.value.broken_agreement, text: props.view.broken_terms, facts: props.view.broken_facts },
    {
      conclusion: isConcluded.value ? record.value.conclusion : null,
      text: props.view.conclusion_text,
      facts: props.view.facts,
    },
  ].flatMap(({ conclusion, text = '', facts = '' }) =>
    conclusion && !conclusion.copied ? [{ conclusion, text, facts }] : [],
  ),
)
const showsOptions = computed(() => {
  const { conclusion } = record.value
  return conclusion ? !conclusion.finding.startsWith('agreed_') : isDeclined.value || mediation.value?.kept === false
})

watch(canOpen, () => (openForm.value = ''))

const editParties = () =>
  opening.run(async () => {
    await persons.load()
    openForm.value = 'parties'
  })

function onDone() {
  if (openForm.value === 'parties') persons.items = null
  openForm.value = ''
  emit('done')
}
</script>

<template>
  <div v-if="!caseView.withheld || isConcluded" class="stack">
    <h2>{{ t.title }}</h2>
    <div>
      <p v-if="mediation?.violence" class="fault">{{ t.violenceReported }}</p>
      <p v-if="consents.length">{{ isDeclined ? t.declined : t.allConsent(consents.length) }}</p>
      <p v-else-if="!isConcluded">{{ canOpen ? t.begin : t.notBegun }}</p>
      <p v-if="mediatorName || layMediator">{{ t.mediatedBy(mediatorName || t.layMediator) }}</p>
      <p v-if="meetingDays.length">{{ t.meetings(meetingDays) }}</p>
      <p v-if="typeof mediation?.kept === 'boolean'">
        <strong>{{ mediation.kept ? t.kept : t.broken }}</strong>
      </p>
      <p v-if="view.broken_terms" class="terms">{{ t.brokenTerms(view.broken_terms) }}</p>
      <p v-if="isConcluded && record.waits_until">{{ t.followUpBy(formatFullDate(record.waits_until)) }}</p>
      <p v-if="showsOptions">{{ t.options }}</p>
    </div>
    <BarForm v-if="openForm && (openForm !== 'referral' || returnableOrder)">
      <PartiesForm
        v-if="openForm === 'parties'"
        :view="view"
        :persons="persons"
        :has-register="isCommunity"
        @done="onDone"
        @cancel="openForm = ''"
      />
      <MeetingForm v-else-if="openForm === 'meeting'" :case-id="view.case_id" @done="onDone" @cancel="openForm = ''" />
      <ReferralForm
        v-else-if="openForm === 'referral' && returnableOrder"
        :order="returnableOrder"
        @done="onDone"
        @cancel="openForm = ''"
      />
    </BarForm>
    <template v-else-if="isStaff">
      <PersonList v-if="record.persons?.length" :persons="persons" :label="t.showParties" />
      <BarButtons v-if="canOpen" v-slot="{ main }" :rank="consents.length ? 'none' : 'procedure'">
        <button
          v-if="allows(view, 'record_mediation_meeting')"
          type="button"
          class="button"
          @click="openForm = 'meeting'"
        >
          {{ t.addMeeting }}
        </button>
        <button
          type="button"
          class="button"
          :class="{ main, plain: consents.length }"
          :disabled="opening.busy"
          @click="editParties"
        >
          {{ consents.length ? t.change : t.open }}
        </button>
        <button v-if="returnableOrder" type="button" class="button plain" @click="openForm = 'referral'">
          {{ t.refer }}
        </button>
      </BarButtons>
      <ErrorMessage :error="opening.error" />
      <div v-for="sheet in sheets" :key="sheet.conclusion.position">
        <OutcomeSheet
          v-bind="sheet"
          :view="view"
          :case-view="caseView"
          :persons="persons"
          :mediator-name="mediatorName"
        />
      </div>
    </template>
  </div>
</template>

<style scoped>
.terms {
  white-space: pre-wrap;
  overflow-wrap: anywhere;
}
</style>
