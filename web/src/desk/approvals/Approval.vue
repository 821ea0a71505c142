<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useAction } from '../../api/action'
import { api } from '../../api/client'
import { useQuery } from '../../api/query'
import { url, type Body, type Target } from '../../api/routes'
import Designation from '../../case/centre/Designation.vue'
import CaseHold from '../../case/queue/CaseHold.vue'
import { categoryLabel, nameOfCode } from '../../district/names'
import { inOneLanguage } from '../../district/title'
import Actions from '../../steps/Actions.vue'
import { formatDateTime, formatFullDate } from '../../time/format'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import KeyCap from '../../ui/KeyCap.vue'
import Listing from '../../ui/Listing.vue'
import { words } from '../../words/words'
import CaseBrief from '../queue/CaseBrief.vue'
import DetailList from '../queue/DetailList.vue'
import TimeLeft from '../queue/TimeLeft.vue'
import WorkItem from '../queue/WorkItem.vue'
import EarlierReturns from './EarlierReturns.vue'
import { t } from './words'

/** An order that needs the guidance centre's decision: an extension, a suspension or another department. */
const props = defineProps<{ id: string }>()
const emit = defineEmits<{ done: [notice: string] }>()

const orderQuery = useQuery(() => url('/orders/{order_id}', { order_id: props.id }))
const order = orderQuery.data

/** The action whose form is open, or ''. */
const step = ref('')
const sending = useAction()
const allowedSteps = computed(() => new Set(order.value?.actions?.map(each => each.step)))
const suggestedDepartment = computed(() => order.value?.ending?.suggested)
/** Departments that already returned this case. Redirecting to one of them needs the full form. */
const earlierReturners = ref<string[]>()
const suggestsEarlierReturner = computed(() => !!earlierReturners.value?.includes(suggestedDepartment.value ?? ''))
const canFollowSuggestion = computed(() => {
  // `designates`: the case was returned twice, so the next department cannot return it.
  const isHistoryKnown = !order.value?.designates || !!earlierReturners.value
  return (
    allowedSteps.value.has('redirect') &&
    !!suggestedDepartment.value &&
    isHistoryKnown &&
    !suggestsEarlierReturner.value
  )
})
const departmentName = computed(() => nameOfCode(order.value?.department))
/** The order needs no decision: it was opened from a link, or a colleague was quicker. */
const isDecided = computed(
  () => !order.value?.asked && order.value?.state !== 'offered' && !allowedSteps.value.has('redirect'),
)
const heading = computed(() => {
  if (isDecided.value) return t.decided
  const { asked, state } = order.value!
  if (asked?.planned) return t.asks.plan(departmentName.value, formatFullDate(asked.review_on!))
  if (asked)
    return asked.kind === 'extension'
      ? t.asks.extension(departmentName.value, asked.days!)
      : t.asks.suspension(departmentName.value, formatFullDate(asked.review_on!))
  if (state === 'offered') return t.notSigned(departmentName.value)
  return (state === 'recalled' ? t.recalledFrom : t.returned)(departmentName.value)
})
const reasonText = computed(() => {
  const { asked, ending } = order.value!
  return [asked?.reason && t.reasons[asked.reason], asked?.text, inOneLanguage(ending?.text ?? '')]
    .filter(Boolean)
    .join('\n')
})

async function decide<T extends Target<'post'>>(path: T, body: Body<NoInfer<T>>, notice: string) {
  await sending.run(async () => {
    await api.post<T>(path, body, { version: order.value!.version })
    emit('done', notice)
  })
}

/** Grant the request unchanged, or redirect the order to the suggested department. */
function agree() {
  const ids = { order_id: props.id }
  if (allowedSteps.value.has('grant_extension')) {
    void decide(url('/orders/{order_id}/extension/grant', ids), {}, t.granted)
  } else if (order.value?.asked?.planned) {
    openFirstAllowed('grant_suspension')
  } else if (allowedSteps.value.has('grant_suspension')) {
    const body = { review_on: order.value!.asked!.review_on! }
    void decide(url('/orders/{order_id}/suspension/grant', ids), body, t.granted)
  } else if (canFollowSuggestion.value) {
    void decide(url('/orders/{order_id}/redirection', ids), { department: suggestedDepartment.value! }, t.redirected)
  }
}
const openFirstAllowed = (...candidates: string[]) =>
  (step.value = candidates.find(each => allowedSteps.value.has(each)) ?? '')
const deny = () => openFirstAllowed('deny_extension', 'deny_suspension')
const redirect = () => openFirstAllowed('redirect', 'recall')
defineExpose({ agree, deny, redirect })

const canGrant = computed(() => allowedSteps.value.has('grant_extension') || allowedSteps.value.has('grant_suspension'))
/** A plain request can become a plan too, since a department's software cannot ask for one. */
const mayBecomePlan = computed(() => {
  const { asked, urgency } = order.value!
  return canGrant.value && !asked?.planned && urgency !== 'U' && ['season', 'budget'].includes(asked?.reason ?? '')
})
/** The order with the department's day and words as the draft of its plan. */
const stepSubject = computed(() => {
  const { asked } = order.value!
  const actions = (order.value!.actions ?? []).map(action =>
    action.step === 'grant_suspension' ? { ...action, needs: ['public_reason'] } : action,
  )
  return { ...order.value, actions, given: { review_on: asked?.review_on ?? '', public_reason: asked?.text ?? '' } }
})
const STEPS_WITH_OWN_BUTTON = ['grant_extension', 'grant_suspension', 'deny_extension', 'deny_suspension', 'redirect']
const NOTICE_BY_STEP: Record<string, () => string> = {
  deny_extension: () => t.denied,
  deny_suspension: () => t.denied,
  redirect: () => t.redirected,
  recall: () => t.recalled,
}
/** The action that was opened last. The form clears `step` before it emits `done`. */
let lastStep = ''
watch(step, opened => (lastStep = opened || lastStep))
const onStepDone = () => emit('done', NOTICE_BY_STEP[lastStep]?.() ?? t.granted)
</script>

<template>
  <Listing :query="orderQuery" :empty="false" empty-text="">
    <WorkItem
      v-if="order"
      :number="order.number"
      :title="heading"
      :about="`${categoryLabel(order, order.offered_at)} · ${words.orderStates[order.state]}`"
    >
      <template #now>
        <CaseHold v-if="!order.sandbox" :id="order.case_id" />
        <TimeLeft v-if="order.due_at" :due="order.due_at" :category="order.category" :provisional="order.provisional" />
        <TimeLeft v-else :due="order.redirect_by" />
        <Designation :order="order" />
        <p v-if="suggestsEarlierReturner" class="notice">{{ t.disputed(nameOfCode(suggestedDepartment)) }}</p>
        <template v-if="!step">
          <button v-if="canGrant" type="button" class="button main" :disabled="sending.busy" @click="agree">
            {{ t.grant }}
            <KeyCap of="y" />
          </button>
          <button
            v-else-if="canFollowSuggestion"
            type="button"
            class="button main"
            :disabled="sending.busy"
            @click="agree"
          >
            {{ t.redirectTo(nameOfCode(suggestedDepartment)) }}
            <KeyCap of="y" />
          </button>
          <button v-if="mayBecomePlan" type="button" class="button" @click="step = 'grant_suspension'">
            {{ t.plan }}
          </button>
          <button v-if="canGrant" type="button" class="button" :disabled="sending.busy" @click="deny">
            {{ t.deny }}
            <KeyCap of="n" />
          </button>
          <button
            v-if="allowedSteps.has('redirect')"
            type="button"
            class="button"
            :class="{ main: !canFollowSuggestion }"
            @click="redirect"
          >
            {{ canFollowSuggestion ? t.other : t.redirect }}
            <KeyCap of="r" />
          </button>
        </template>
        <ErrorMessage :error="sending.error" />
        <Actions
          v-if="step || !isDecided"
          v-model="step"
          :view="stepSubject"
          :without="step ? [] : STEPS_WITH_OWN_BUTTON"
          @done="onStepDone"
        />
      </template>
      <p v-if="reasonText" class="why">{{ reasonText }}</p>
      <DetailList
        :items="[
          [t.legalBasis, order.ending?.legal_basis],
          [t.suggested, suggestedDepartment && nameOfCode(suggestedDepartment)],
          [t.askedAt, order.asked && formatDateTime(order.asked.asked_at)],
        ]"
      />
      <EarlierReturns v-if="allowedSteps.has('redirect')" :order="order" @loaded="earlierReturners = $event" />
      <CaseBrief v-if="!order.sandbox" :id="order.case_id" />
    </WorkItem>
  </Listing>
</template>

<style scoped>
.why {
  padding-left: var(--gap-4);
  border-left: 3px solid var(--lantern);
  font-size: var(--size-l);
  line-height: 1.7;
  white-space: pre-wrap;
  overflow-wrap: anywhere;
}
</style>
