<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useAction } from '../../api/action'
import { read } from '../../api/answers'
import { api } from '../../api/client'
import { url, type Body, type Target } from '../../api/routes'
import Designation from '../../case/centre/Designation.vue'
import Colleague from '../../case/queue/Colleague.vue'
import { nameOfCode } from '../../district/names'
import { inOneLanguage } from '../../district/title'
import Actions from '../../steps/Actions.vue'
import { formatDateTime, formatFullDate } from '../../time/format'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import KeyCap from '../../ui/KeyCap.vue'
import Listing from '../../ui/Listing.vue'
import { words } from '../../words/words'
import CaseBrief from '../queue/CaseBrief.vue'
import Facts from '../queue/Facts.vue'
import TimeLeft from '../queue/TimeLeft.vue'
import Work from '../queue/Work.vue'
import Returns from './Returns.vue'
import { t } from './words'

/** One decision of the guidance centre: who asks for what and why, and the answer. */
const props = defineProps<{ id: string }>()
const emit = defineEmits<{ done: [notice: string] }>()

const found = read(() => url('/orders/{order_id}', { order_id: props.id }))
const order = found.answer

const step = ref('')
const sending = useAction()
const steps = computed(() => new Set(order.value?.actions?.map(each => each.step)))
const suggested = computed(() => order.value?.ending?.suggested)
/** A department that has returned the case itself is not chosen by one key. */
const returnedBefore = ref<string[]>()
const isDisputed = computed(() => !!returnedBefore.value?.includes(suggested.value ?? ''))
const canFollow = computed(() => {
  const isKnown = !order.value?.designates || !!returnedBefore.value
  return steps.value.has('redirect') && !!suggested.value && isKnown && !isDisputed.value
})
const who = computed(() => nameOfCode(order.value?.department))
/** A link, or a colleague who was quicker, can leave an order open that waits for nothing. */
const isDecided = computed(
  () => !order.value?.asked && order.value?.state !== 'offered' && !steps.value.has('redirect'),
)
const what = computed(() => {
  if (isDecided.value) return t.decided
  const { asked, state } = order.value!
  if (asked)
    return asked.kind === 'extension'
      ? t.asks.extension(who.value, asked.days!)
      : t.asks.suspension(who.value, formatFullDate(asked.review_on!))
  if (state === 'offered') return t.notSigned(who.value)
  return (state === 'recalled' ? t.recalledFrom : t.returned)(who.value)
})
const why = computed(() => {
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

/** Grant what is asked for as it is asked for; or give the order to the department that was suggested. */
function agree() {
  if (steps.value.has('grant_extension'))
    void decide(url('/orders/{order_id}/extension/grant', { order_id: props.id }), {}, t.granted)
  else if (steps.value.has('grant_suspension'))
    void decide(
      url('/orders/{order_id}/suspension/grant', { order_id: props.id }),
      { review_on: order.value!.asked!.review_on! },
      t.granted,
    )
  else if (canFollow.value)
    void decide(
      url('/orders/{order_id}/redirection', { order_id: props.id }),
      { department: suggested.value! },
      t.redirected,
    )
}
const open = (...wanted: string[]) => (step.value = wanted.find(each => steps.value.has(each)) ?? '')
const deny = () => open('deny_extension', 'deny_suspension')
const redirect = () => open('redirect', 'recall')
defineExpose({ agree, deny, redirect })

const canGrant = computed(() => steps.value.has('grant_extension') || steps.value.has('grant_suspension'))
const AFTER: Record<string, () => string> = {
  deny_extension: () => t.denied,
  deny_suspension: () => t.denied,
  redirect: () => t.redirected,
  recall: () => t.recalled,
}
/** The form closes before it says that it is done. */
let last = ''
watch(step, opened => (last = opened || last))
const finish = () => emit('done', AFTER[last]?.() ?? t.granted)
</script>

<template>
  <Listing :reading="found" :empty="false" nothing="">
    <Work v-if="order" :number="order.number" :title="what" :about="`${nameOfCode(order.category)} · ${words.orderStates[order.state]}`">
      <template #now>
        <Colleague v-if="!order.sandbox" :id="order.case_id" />
        <TimeLeft v-if="order.due_at" :due="order.due_at" :category="order.category" :provisional="order.provisional" />
        <TimeLeft v-else :due="order.redirect_by" />
        <Designation :order="order" />
        <p v-if="isDisputed" class="notice">{{ t.disputed(nameOfCode(suggested)) }}</p>
        <template v-if="!step">
          <button v-if="canGrant" type="button" class="button main" :disabled="sending.busy" @click="agree">{{ t.grant }} <KeyCap of="y" /></button>
          <button v-else-if="canFollow" type="button" class="button main" :disabled="sending.busy" @click="agree">{{ t.redirectTo(nameOfCode(suggested)) }} <KeyCap of="y" /></button>
          <button v-if="canGrant" type="button" class="button" :disabled="sending.busy" @click="deny">{{ t.deny }} <KeyCap of="n" /></button>
          <button v-if="steps.has('redirect')" type="button" class="button" :class="{ main: !canFollow }" @click="redirect">{{ canFollow ? t.other : t.redirect }} <KeyCap of="r" /></button>
        </template>
        <ErrorMessage :error="sending.error" />
        <Actions v-if="step || !isDecided" v-model="step" :view="order" :without="step ? [] : ['grant_extension', 'grant_suspension', 'deny_extension', 'deny_suspension', 'redirect']" @done="finish" />
      </template>
      <p v-if="why" class="why">{{ why }}</p>
      <Facts
        :items="[
          [t.legalBasis, order.ending?.legal_basis],
          [t.suggested, suggested && nameOfCode(suggested)],
          [t.askedAt, order.asked && formatDateTime(order.asked.asked_at)],
        ]"
      />
      <Returns v-if="steps.has('redirect')" :order="order" @found="returnedBefore = $event" />
      <CaseBrief v-if="!order.sandbox" :id="order.case_id" />
    </Work>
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
