<script setup lang="ts">
import { computed, ref } from 'vue'
import { api } from '../../api/client'
import { url } from '../../api/routes'
import type { CaseView, Petition, ProceedingView } from '../../api/types'
import { nameOfCode } from '../../district/names'
import { account, hasRole } from '../../session/session'
import { addDays } from '../../time/calendar'
import { formatFullDate } from '../../time/format'
import CaseSheet from '../proceedings/CaseSheet.vue'
import { useCasePersons } from '../proceedings/persons'
import { t as shared } from '../proceedings/words'
import { t } from './words'

/** Prints the notice of acceptance, the notice of extension and the written answer. */
const props = defineProps<{ view: ProceedingView; caseView: CaseView; isAnswered: boolean }>()

const petition = computed<Partial<Petition>>(() => props.view.proceeding.petition ?? {})
const stage = computed(() => petition.value.stage ?? 'first')
const conclusion = computed(() => props.view.proceeding.conclusion)
const reportedOn = computed(() => formatFullDate(props.caseView.reported_at))
/** The day that the notice promised, so that a reprint after an extension says the same. */
const firstDue = computed(() => {
  const { answer_by: due, accepted_on: accepted, extended_on: extended, extended_days: days = 0 } = petition.value
  return formatFullDate(addDays(due!, extended && extended >= accepted! ? -days : 0))
})
/** The parts of the request that the user may read. A spoken or withheld request is left blank, to fill in by hand. */
const request = computed(() => {
  const { text, additions = [], withheld, withheld_parts: parts } = props.caseView
  if (withheld) return []
  if (parts?.later_words) return [text].filter(Boolean)
  return [text, ...additions.map(each => each.text)].filter(Boolean)
})

const persons = useCasePersons(props.view.case_id)
const isPetitioner = props.caseView.mine && hasRole('resident')
const addressee = computed(() =>
  t.addressee((isPetitioner ? account.value?.display_name : persons.items?.[0]?.name) ?? ''),
)
/** Whoever may not learn the name still gets the paper, addressed to "the petitioner". */
const loadName = () => (isPetitioner ? Promise.resolve() : persons.load().catch(() => {}))

const extensionReason = ref('')
async function loadExtension() {
  const [orders] = await Promise.all([
    api.get(url('/cases/{case_id}/orders', { case_id: props.view.case_id })),
    loadName(),
  ])
  const granted = orders.items
    .map(({ history = [] }) => history)
    .filter(steps => !steps.some(({ step }) => step === 'deny_extension'))
  extensionReason.value = granted.flat().find(({ step }) => step === 'ask_extension')?.detail.text ?? ''
}
</script>

<template>
  <CaseSheet
    v-if="petition.accepted_on"
    :title="t.sheets.acceptance"
    :number="caseView.number"
    :issuer="nameOfCode(petition.accepted_by)"
    :issued-on="petition.accepted_on"
    :signers="[t.recipient]"
    :prepare="loadName"
  >
    <p>{{ addressee }}</p>
    <p>{{ t.acceptanceText(reportedOn, firstDue) }}</p>
    <p v-if="petition.leader_post">{{ t.leaderIs(petition.leader_post) }}</p>
  </CaseSheet>
  <CaseSheet
    v-if="petition.extended_on && petition.answer_by"
    :title="t.sheets.extension"
    :number="caseView.number"
    :issuer="nameOfCode(caseView.lead)"
    :issued-on="petition.extended_on"
    :signers="[t.recipient]"
    :prepare="loadExtension"
  >
    <p>{{ addressee }}</p>
    <p>{{ t.extensionText(reportedOn, petition.extended_days!, formatFullDate(petition.answer_by)) }}</p>
    <p>{{ t.extensionReason(extensionReason) }}</p>
  </CaseSheet>
  <CaseSheet
    v-if="conclusion && isAnswered"
    :title="t.answers[stage]"
    :number="conclusion.reference || caseView.number"
    :issuer="nameOfCode(conclusion.department)"
    :issued-on="conclusion.on"
    :signers="[t.recipient]"
    :prepare="loadName"
  >
    <p>{{ addressee }}</p>
    <p>{{ t.requestText[stage](reportedOn) }}</p>
    <p v-for="(text, index) in request" :key="index" class="words">{{ text }}</p>
    <p v-if="!request.length" class="blank">{{ t.writeRequest }}</p>
    <p>{{ t.answerText(shared.findings[conclusion.finding]) }}</p>
    <p class="words">{{ view.conclusion_text }}</p>
    <p>{{ t.rights[stage] }} {{ stage === 'final' ? '' : t.howToAsk }}</p>
  </CaseSheet>
</template>

<style scoped>
.words {
  white-space: pre-line;
}
.blank {
  min-height: 35mm;
}
</style>
