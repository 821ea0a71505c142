<script setup lang="ts">
import { computed, defineAsyncComponent, watchEffect } from 'vue'
import { allows } from '../../api/steps'
import { isPossibleDanger, lacksPlace, needsAdvice } from '../../danger/state'
import { useAdvice } from '../../danger/useAdvice'
import { hasRole } from '../../session/session'
import { DAY_MS, now } from '../../time/clock'
import { certaintyOf } from '../../ui/danger/certainty'
import DangerNotice from '../../ui/danger/DangerNotice.vue'
import Emergency from '../../ui/Emergency.vue'
import { words } from '../../words/words'
import { RANK, useIsMain } from '../bar/bar'
import { isAnswered } from '../incident/state'
import { t } from '../words'
import { useCase } from './state'

// What must be read before anything else about a case: a danger, an absence, an incident or a merge.

const DangerAlarm = defineAsyncComponent(() => import('../alarms/DangerAlarm.vue'))
const DangerQuestion = defineAsyncComponent(() => import('../danger/DangerQuestion.vue'))
const RescuerPhone = defineAsyncComponent(() => import('../danger/RescuerPhone.vue'))
const CallInDanger = defineAsyncComponent(() => import('../centre/CallInDanger.vue'))
const AskPlace = defineAsyncComponent(() => import('../steps/AskPlace.vue'))
const AbsenceNotice = defineAsyncComponent(() => import('../absence/AbsenceNotice.vue'))
const IncidentCard = defineAsyncComponent(() => import('../../incident/IncidentCard.vue'))
const IncidentUpdates = defineAsyncComponent(() => import('../incident/Updates.vue'))
const Objections = defineAsyncComponent(() => import('../incident/Objections.vue'))
const Outcome = defineAsyncComponent(() => import('../outcome/Outcome.vue'))

const { view, order, subject, caseId, names, entries, advice, isPhone, isOutcomeAskedInBar } = useCase()
const { isDanger, isResponder, isLead, hasDangerBanner, canSupervise } = useCase()

const mayBeDanger = computed(() => !!view.value && isPossibleDanger(view.value))
/** Ask whether somebody is in danger: the reporter, or staff who may add text on their behalf. */
const showsDangerQuestion = computed(
  () => mayBeDanger.value && (view.value!.mine || (allows(view.value!, 'add_text') && !hasRole('dispatcher'))),
)
// The danger question is at the top of the page, and gets the primary button.
useIsMain(() =>
  hasDangerBanner.value || (showsDangerQuestion.value && !view.value!.danger_denied) ? RANK.danger : RANK.none,
)
const RESCUE_DISPATCH_STEPS = ['confirm_danger', 'classify', 'correct_category']
/** A danger detected in text that the reporter added later. It tops the reporter's page for a day. */
const laterDanger = computed(() => {
  if (!view.value?.mine) return undefined
  const recent = entries.value.filter(({ at }) => now() - Date.parse(at) < DAY_MS)
  return recent.filter(({ detail, step }) => detail.danger_id && !RESCUE_DISPATCH_STEPS.includes(step)).pop()?.detail
})
const ownAdvice = useAdvice(
  () => laterDanger.value?.danger_id,
  () => view.value?.danger_kinds,
)
watchEffect(() => (advice.value = view.value?.mine ? ownAdvice.value : ''))
</script>

<template>
  <p v-if="view?.rescue_id && !order">
    <a :href="`/cases/${view.rescue_id}`">
      <strong>{{ t.rescue }}</strong>
    </a>
  </p>
  <p v-if="laterDanger" role="status">
    <a :href="`/cases/${laterDanger.danger_id}`">
      <strong>{{ t.laterDanger }}</strong>
    </a>
  </p>
  <DangerQuestion
    v-if="showsDangerQuestion"
    :of="caseId"
    :denied="!!view?.danger_denied"
    :advice="advice"
    :for-caller="!hasRole('resident') && !isPhone"
  />
  <Emergency
    v-else-if="view && (needsAdvice(view) || laterDanger)"
    :advice="advice"
    :reason="isDanger || laterDanger ? words.dangerHeard : words.dangerOpen"
  />
  <AskPlace
    v-if="isPhone && view?.mine && isDanger && !view.danger_denied && !allows(view, 'answer_question')"
    :of="caseId"
    :is-missing="lacksPlace(view)"
  />
  <DangerAlarm v-if="hasRole('dispatcher')" :only="caseId" @asks="hasDangerBanner = $event" />
  <DangerNotice
    v-if="isDanger && !showsDangerQuestion && !hasDangerBanner && !view?.mine && !hasRole('resident')"
    :certainty="certaintyOf(view ?? subject)"
  />
  <p v-if="isDanger && canSupervise && view?.lead && !view.rescue_id && !hasDangerBanner" class="unprinted">
    <RescuerPhone
      :department="view.lead"
      :community="view.community"
      :name="names.department(view.lead, view.updated_at)"
    />
  </p>
  <CallInDanger
    v-if="isDanger && view && !view.mine && !order"
    :of="caseId"
    :confidential="!!(view.confidential || view.restriction?.audience)"
    :anonymous="view.anonymous"
    beside-watch
  />
  <Emergency v-if="isResponder" calm :reason="t.dangerOnTheSpot" />
  <AbsenceNotice v-if="view?.absences?.length" :view="view" />
  <IncidentCard v-if="view?.incident_id" :id="view.incident_id" :view="view" />
  <IncidentUpdates
    v-if="view?.incident_id === caseId && (order ? isLead : hasRole('dispatcher'))"
    :id="caseId"
    :is-answered="isAnswered(view)"
  />
  <Objections v-if="view?.incident_id === caseId && view.cycle > 1 && order && isLead" :id="caseId" />
  <Outcome v-if="view && (view.master_id || view.merged_count)" :view="view" :read-only="isOutcomeAskedInBar" />
</template>
