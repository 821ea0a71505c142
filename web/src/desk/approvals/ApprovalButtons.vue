<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useAction } from '../../api/action'
import { api } from '../../api/client'
import { url, type Body, type Target } from '../../api/routes'
import { allows } from '../../api/steps'
import type { OrderView } from '../../api/types'
import BarForm from '../../case/bar/BarForm.vue'
import { nameOfCode } from '../../district/names'
import { ActionForm } from '../../steps/lazyForm'
import { t as stepWords } from '../../steps/words'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import KeyCap from '../../ui/KeyCap.vue'
import { useKeys } from '../../ui/keys'
import { usePause } from '../../ui/pause'
import { suggestsEarlierReturner } from './returns'
import { t } from './words'

/** The buttons, keys and forms for a decision about an order. `earlierReturns` is undefined until it has loaded. */
const { order, earlierReturns } = defineProps<{ order: OrderView; earlierReturns: OrderView[] | undefined }>()
const emit = defineEmits<{ decided: [step: string] }>()

/** The step whose form is open, or ''. */
const step = ref('')
const sending = useAction()
const may = (name: string) => allows(order, name)
const mayGrant = computed(() => may('grant_extension') || may('grant_suspension'))
const suggested = computed(() => order.ending?.suggested)
/** Redirecting to a department that has returned the case needs the full form. */
const mayFollowSuggestion = computed(() => {
  // `designates`: the case was returned twice, so the next department cannot return it.
  const isHistoryKnown = !order.designates || !!earlierReturns
  return may('redirect') && !!suggested.value && isHistoryKnown && !suggestsEarlierReturner(order, earlierReturns)
})
/** Whether the request can be granted as a plan. A department's software cannot ask for a plan itself. */
const mayBecomePlan = computed(() => {
  const { asked, urgency } = order
  return mayGrant.value && !asked?.planned && urgency !== 'U' && ['season', 'budget'].includes(asked?.reason ?? '')
})
/** The order with the department's day and words as the draft of its plan. */
const stepSubject = computed(() => {
  const actions = (order.actions ?? []).map(action =>
    action.step === 'grant_suspension' ? { ...action, needs: ['public_reason'] } : action,
  )
  return {
    ...order,
    actions,
    given: { review_on: order.asked?.review_on ?? '', public_reason: order.asked?.text ?? '' },
  }
})

function onDecided(name: string) {
  step.value = ''
  emit('decided', name)
}

async function decide<T extends Target<'post'>>(name: string, path: T, body: Body<NoInfer<T>>) {
  await sending.run(async () => {
    await api.post<T>(path, body, { version: order.version })
    onDecided(name)
  })
}

/** Grant the request unchanged, or redirect the order to the suggested department. */
function agree() {
  if (step.value) return
  const ids = { order_id: order.order_id }
  if (may('grant_extension')) {
    void decide('grant_extension', url('/orders/{order_id}/extension/grant', ids), {})
  } else if (order.asked?.planned) {
    openFirstAllowed('grant_suspension')
  } else if (may('grant_suspension')) {
    const body = { review_on: order.asked!.review_on! }
    void decide('grant_suspension', url('/orders/{order_id}/suspension/grant', ids), body)
  } else if (mayFollowSuggestion.value) {
    void decide('redirect', url('/orders/{order_id}/redirection', ids), { department: suggested.value! })
  }
}
const openFirstAllowed = (...candidates: string[]) => (step.value = candidates.find(may) ?? '')
const deny = () => openFirstAllowed('deny_extension', 'deny_suspension')
const redirect = () => openFirstAllowed('redirect', 'recall')

// The department may change its request while it is on screen. Pause then, so that it is not granted unread.
const { isPaused, pause } = usePause()
watch(() => JSON.stringify([order.asked, suggested.value]), pause)

useKeys([
  { keys: ['y'], name: () => t.grant, handler: () => isPaused.value || agree() },
  { keys: ['n'], name: () => t.deny, handler: deny },
  { keys: ['r'], name: () => t.redirect, handler: redirect },
])
</script>

<template>
  <BarForm v-if="step" :key="step">
    <ActionForm :view="stepSubject" :step="step" @done="onDecided(step)" @cancel="step = ''" />
  </BarForm>
  <template v-else>
    <button
      v-if="mayGrant || mayFollowSuggestion"
      type="button"
      class="button main"
      :disabled="sending.busy"
      @click="agree"
    >
      {{ mayGrant ? t.grant : t.redirectTo(nameOfCode(suggested)) }}
      <KeyCap of="y" />
    </button>
    <button v-if="mayBecomePlan" type="button" class="button" @click="step = 'grant_suspension'">{{ t.plan }}</button>
    <button v-if="mayGrant" type="button" class="button" :disabled="sending.busy" @click="deny">
      {{ t.deny }}
      <KeyCap of="n" />
    </button>
    <button
      v-if="may('redirect')"
      type="button"
      class="button"
      :class="{ main: !mayFollowSuggestion }"
      @click="redirect"
    >
      {{ mayFollowSuggestion ? t.other : t.redirect }}
      <KeyCap of="r" />
    </button>
    <button v-else-if="may('recall')" type="button" class="button" @click="redirect">
      {{ stepWords.steps.recall }}
      <KeyCap of="r" />
    </button>
    <ErrorMessage :error="sending.error" />
  </template>
</template>
