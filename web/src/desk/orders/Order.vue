<script setup lang="ts">
import { computed } from 'vue'
import { read } from '../../api/answers'
import { url } from '../../api/routes'
import type { OrderReceipt } from '../../api/types'
import { Origin } from '../../phone/care/origin'
import Listing from '../../ui/Listing.vue'
import DangerNotice from '../../ui/DangerNotice.vue'
import { moment } from '../../words/time'
import { words } from '../../words/words'
import Cap from '../Cap.vue'
import Actions from '../forms/Actions.vue'
import Colleague from '../queue/Colleague.vue'
import { dayOf } from '../queue/days'
import Facts from '../queue/Facts.vue'
import { nameOfCode } from '../queue/names'
import Pictures from '../queue/Pictures.vue'
import TimeLeft from '../queue/TimeLeft.vue'
import Work from '../queue/Work.vue'
import { t as shared } from '../queue/words'
import Slip from './Slip.vue'
import { t } from './words'

/** One order of a department: the matter, the time that is left, and what can be done now. */
const props = defineProps<{ id: string }>()
const step = defineModel<string>('step', { required: true })
const emit = defineEmits<{ sign: []; done: [notice: string] }>()

const found = read(() => url('/department/orders/{order_id}', { order_id: props.id }))
const files = read(() => url('/department/orders/{order_id}/evidence', { order_id: props.id })).answer
const order = found.answer

const place = computed(() =>
  [nameOfCode(order.value?.community), nameOfCode(order.value?.grid), order.value?.case?.address]
    .filter(Boolean)
    .join(' '),
)
const state = computed(() =>
  [
    words.orderStates[order.value!.state],
    order.value!.sandbox && t.sandbox,
    order.value!.cycle > 1 && t.cycle(order.value!.cycle),
  ]
    .filter(Boolean)
    .join(' · '),
)
const pendingRequest = computed(() => {
  const request = order.value?.asked
  if (!request) return ''
  return request.kind === 'extension' ? t.asked.extension(request.days!) : t.asked.suspension(dayOf(request.review_on!))
})
const coHandlers = computed(() =>
  order.value?.parts
    ?.slice(1)
    .map(
      each =>
        `${nameOfCode(each.department)}（${t.partStates[each.state]}）${each.result_text ? `\n${each.result_text}` : ''}`,
    )
    .join('\n'),
)
const times = computed(() => {
  const { offered_at: offered, signed_at: signed, completed_at: completed } = order.value!
  return [
    [t.offeredAt, offered],
    [t.signedAt, signed],
    [t.completedAt, completed],
  ].map(([name, at]) => [name!, at && moment(at)] as [string, string | null])
})
const canSign = computed(() => order.value?.actions?.some(each => each.step === 'sign'))
const print = () => window.print()

async function finish(receipt: unknown) {
  await found.refresh()
  emit('done', (receipt as OrderReceipt).state === 'completed' ? t.completed : t.taken)
}
</script>

<template>
  <Listing :reading="found" :empty="false" nothing="">
    <Work v-if="order" :number="order.number" :title="order.case?.text || nameOfCode(order.category)" :about="`${state} · ${nameOfCode(order.category)}`">
      <template #now>
        <Colleague :id="order.case_id" />
        <TimeLeft :due="order.due_at" :category="order.category" :provisional="order.provisional" />
        <p v-if="order.review_on">{{ t.review(dayOf(order.review_on)) }}</p>
        <p v-if="pendingRequest" class="request">{{ pendingRequest }}</p>
        <button v-if="canSign" type="button" class="button main" @click="emit('sign')">{{ t.sign }} <Cap of="s" /></button>
        <Actions v-model="step" :view="order" :without="['sign']" :keys="{ complete: 'e' }" @done="finish" />
        <button type="button" class="button plain print" @click="print">{{ t.print }} <Cap of="p" /></button>
      </template>
      <Pictures :files="files" />
      <DangerNotice v-if="order.danger && ['offered', 'signed'].includes(order.state)" />
      <Origin v-if="order.urgency === 'U'" :case-id="order.case_id" urgent />
      <Facts
        :items="[
          [shared.place, place],
          [shared.reported, order.case && moment(order.case.reported_at)],
          ...times,
          [t.coHandlers, coHandlers],
          [t.denied, order.denied_text],
          [t.ended, order.ending && [order.ending.text, order.ending.legal_basis].filter(Boolean).join('\n')],
          [shared.result, order.result_text],
        ]"
      />
      <Slip :order="order" :place="place" />
    </Work>
  </Listing>
</template>

<style scoped>
.request {
  padding: var(--gap-3);
  border-radius: var(--round);
  background: var(--lantern-pale);
  color: var(--lantern);
}
.print {
  justify-self: start;
  padding: 0;
}
</style>
