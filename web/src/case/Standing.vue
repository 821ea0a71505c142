<script setup lang="ts">
import { computed, defineAsyncComponent } from 'vue'
import { allows } from '../api/steps'
import type { CaseView } from '../api/types'
import { hasRole } from '../session/session'
import { t as forms } from '../steps/words'
import { words } from '../words/words'
import { addedSinceResult, correctionsOfResult, decisiveOf, scoreOf, type Line } from './story'
import StoryDetails from './StoryDetails.vue'
import { t } from './words'

/** Why a case stands where it does: how it ended, why it was sent back, or the result that is to be judged. */
const props = defineProps<{ view: CaseView; lines: Line[] }>()

const Objection = defineAsyncComponent(() => import('./steps/Objection.vue'))

const line = computed(() => decisiveOf(props.lines, props.view.state))
const isSentBack = computed(() => !!line.value && line.value.step !== 'work_order.completed')
const ending = computed(() => {
  const { state, refusal, lawful_channel: channel, cancelled_for: cause, closure, score, resolved } = props.view
  if (state === 'refused')
    return [t.refused(forms.values.reason![refusal!]!), t.askInstead(forms.values.channel![channel!]!)]
  if (state === 'cancelled')
    return [props.view.city_ticket && cause === 'withdrawn' ? t.ticketWithdrawn : t.cancelled[cause!]]
  if (state === 'merged') return [t.merged]
  if (score) return [`${resolved ? words.solved : words.notSolved} · ${scoreOf(score)}`]
  return closure ? [t.closures[closure]] : []
})
const TicketEnding = defineAsyncComponent(() => import('./tickets/Ending.vue'))
const lacksPhone = computed(() => {
  const { view } = props
  return (
    view.anonymous && !view.confidential && !hasRole('dispatcher') && !ending.value.length && allows(view, 'add_text')
  )
})
const CallToAsk = defineAsyncComponent(() => import('./centre/CallToAsk.vue'))
const isAsked = computed(() => !props.view.mine && !!props.view.question && props.view.answer == null)
/** A reporter who checks the work herself says so in the check. */
const mayObject = computed(() => {
  const { view } = props
  return view.mine && view.state === 'answered' && allows(view, 'add_text') && !allows(view, 'pass_check')
})
const hasObjected = computed(() => addedSinceResult(props.lines).length > 0)
const whoReads = computed(() => {
  if (props.view.danger) return t.objectInDanger
  if (props.view.confidential) return hasObjected.value ? t.objectedInConfidence : t.objectHowInConfidence
  return hasObjected.value ? t.objected : t.objectHow
})
</script>

<template>
  <section v-if="ending.length" class="standing">
    <p v-for="each in ending" :key="each">{{ each }}</p>
    <p v-if="view.state === 'merged'"><a :href="`/cases/${view.main_id ?? view.master_id}`">{{ t.openMaster }}</a></p>
  </section>
  <section v-else-if="line" class="standing" :class="{ back: isSentBack }">
    <p><strong>{{ isSentBack ? line.title : words.result }}</strong></p>
    <StoryDetails :line="line" />
    <template v-for="each in isSentBack ? [] : correctionsOfResult(lines)" :key="each.key">
      <p><strong>{{ each.title }}</strong></p>
      <StoryDetails :line="each" />
    </template>
    <div v-if="mayObject" class="object unprinted">
      <Objection :of="view.case_id" :to-centre="!!(view.confidential || view.danger || (view.verifier ?? 'grid_worker') !== 'grid_worker')" :label="hasObjected ? t.objectMore : t.objectNow" />
      <p :class="{ soft: !hasObjected }" role="status">{{ whoReads }}</p>
    </div>
    <p v-if="isSentBack && view.confidential && !line.quotes.length" class="soft">{{ t.reasonWithheld }}</p>
  </section>
  <TicketEnding v-if="view.city_ticket && hasRole('hotline')" :view="view" />
  <p v-if="lacksPhone" class="standing unprinted">{{ t.phoneLater }}</p>
  <p v-if="isAsked && !ending.length" class="standing back">{{ t.noAnswer }}</p>
  <CallToAsk v-if="isAsked && !ending.length" :view="view" />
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
.back {
  background: var(--lantern-pale);
}
</style>
