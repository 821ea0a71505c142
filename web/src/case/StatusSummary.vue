<script setup lang="ts">
import { computed, defineAsyncComponent } from 'vue'
import { allows } from '../api/steps'
import type { CaseView } from '../api/types'
import { stepWordsOf } from '../district/procedures/steps/words'
import { hasRole } from '../session/session'
import { t as valueWords } from '../steps/values/words'
import { words } from '../words/words'
import { addedSinceResult, correctionsOfResult, findExplainingEvent, formatScore, type TimelineLine } from './timeline'
import TimelineDetails from './TimelineDetails.vue'
import { t } from './words'

/** Explains a case's state: how it ended, why it was sent back, or the result under review. */
const props = defineProps<{ view: CaseView; lines: TimelineLine[]; omitsResult?: boolean }>()

const Objection = defineAsyncComponent(() => import('./steps/Objection.vue'))

const own = computed(() => stepWordsOf(props.view))
const explainingEvent = computed(() => {
  const { state, mine, city_returns: returns = [] } = props.view
  const found = findExplainingEvent(props.lines, state)
  // Staff see a reopening by the city in a separate notice.
  const isByCity = found?.step === 'reopen' && returns.some(({ at }) => Date.parse(at) === Date.parse(found.at))
  return isByCity && !mine ? undefined : found
})
const isSentBack = computed(() => !!explainingEvent.value && explainingEvent.value.step !== 'work_order.completed')
const showsEvent = computed(() => isSentBack.value || !props.omitsResult)
const corrections = computed(() =>
  isSentBack.value
    ? []
    : correctionsOfResult(props.lines).filter(({ step }) => showsEvent.value || step !== 'conclude'),
)
const outcomeLines = computed(() => {
  const { state, refusal, lawful_channel: channel, cancelled_for: cause, closure, score, resolved } = props.view
  if (state === 'refused')
    return [t.refused(valueWords.values.reason![refusal!]!), t.askInstead(valueWords.values.channel![channel!]!)]
  if (state === 'cancelled')
    return [props.view.city_ticket && cause === 'withdrawn' ? t.ticketWithdrawn : t.cancelled[cause!]]
  if (state === 'merged') return props.view.incident_id ? [] : [t.merged]
  if (own.value && score) return [t.serviceRated(formatScore(score))]
  if (own.value && ['self', 'anonymous'].includes(closure ?? '')) return []
  if (score) return [`${resolved ? words.solved : words.notSolved} · ${formatScore(score)}`]
  return closure ? [t.closures[closure]] : []
})
const TicketReply = defineAsyncComponent(() => import('./tickets/reply/TicketReply.vue'))
const EndTicket = defineAsyncComponent(() => import('./tickets/EndTicket.vue'))
const showsAddPhoneHint = computed(() => {
  const { view } = props
  return (
    view.anonymous &&
    !view.confidential &&
    !hasRole('dispatcher') &&
    !outcomeLines.value.length &&
    allows(view, 'add_text')
  )
})
const CallToAsk = defineAsyncComponent(() => import('./centre/CallToAsk.vue'))
const hasOpenQuestion = computed(() => !props.view.mine && !!props.view.question && props.view.answer == null)
/** Whether the reporter may object to the result. One who is also the checker fails the check instead. */
const mayObject = computed(() => {
  const { view } = props
  // A petitioner asks for a review instead.
  if (view.restriction?.procedure === 'petition') return false
  return view.mine && view.state === 'answered' && allows(view, 'add_text') && !allows(view, 'pass_check')
})
const isCheckedByCentre = computed(() => {
  const { confidential, danger, verifier } = props.view
  const hasOtherVerifier = !own.value && verifier && verifier !== 'grid_worker'
  return !!(confidential || danger || hasOtherVerifier)
})
const isRepair = computed(() => (props.view.restriction?.procedure ?? 'repair') === 'repair')
const hasObjected = computed(() => addedSinceResult(props.lines).length > 0)
const objectionHint = computed(() => {
  if (props.view.danger) return t.objectInDanger
  if (own.value && !props.view.confidential) return own.value.objectHow
  if (own.value) return t.objectHowInConfidence
  if (props.view.confidential) return hasObjected.value ? t.objectedInConfidence : t.objectHowInConfidence
  return hasObjected.value ? t.objected : t.objectHow
})
</script>

<template>
  <section v-if="outcomeLines.length" class="standing">
    <p v-for="sentence in outcomeLines" :key="sentence">{{ sentence }}</p>
    <p v-if="view.state === 'merged'">
      <a :href="`/cases/${view.main_id ?? view.master_id}`">{{ t.openMaster }}</a>
    </p>
  </section>
  <section
    v-else-if="explainingEvent && (showsEvent || corrections.length || mayObject)"
    class="standing"
    :class="{ back: isSentBack }"
  >
    <p v-if="showsEvent">
      <strong>{{ isSentBack ? explainingEvent.title : words.result }}</strong>
    </p>
    <TimelineDetails v-if="showsEvent" :line="explainingEvent" />
    <template v-for="correction in corrections" :key="correction.key">
      <p>
        <strong>{{ correction.title }}</strong>
      </p>
      <TimelineDetails :line="correction" />
    </template>
    <div v-if="mayObject" class="object unprinted">
      <Objection
        :case-id="view.case_id"
        :to-centre="isCheckedByCentre"
        :label="hasObjected ? t.objectMore : isRepair ? t.objectNow : t.objectToResult"
        :is-repair="isRepair"
      >
        <p v-if="!hasObjected" class="soft">{{ objectionHint }}</p>
      </Objection>
      <p v-if="hasObjected" role="status">{{ objectionHint }}</p>
    </div>
    <p v-if="isSentBack && view.confidential && !explainingEvent.quotes.length" class="soft">{{ t.reasonWithheld }}</p>
  </section>
  <template v-if="view.city_ticket && hasRole('hotline')">
    <TicketReply :key="view.case_id" :view="view" />
    <EndTicket :view="view" />
  </template>
  <p v-if="showsAddPhoneHint" class="standing unprinted">{{ t.phoneLater }}</p>
  <p v-if="hasOpenQuestion && !outcomeLines.length" class="standing back">{{ t.noAnswer }}</p>
  <CallToAsk v-if="hasOpenQuestion && !outcomeLines.length" :view="view" />
</template>

<style scoped>
.standing {
  padding: var(--gap-3) var(--gap-4);
  border-radius: var(--round);
  background: var(--river-pale);
}
.object {
  display: grid;
  gap: var(--gap-1);
  margin-top: var(--gap-3);
  grid-template-columns: minmax(0, 1fr);
}
.object:empty {
  display: none;
}
.back {
  background: var(--lantern-pale);
}
</style>
