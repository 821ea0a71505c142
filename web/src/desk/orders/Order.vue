<script setup lang="ts">
import { computed, defineAsyncComponent } from 'vue'
import { read, refreshAll } from '../../api/answers'
import { url } from '../../api/routes'
import { allows } from '../../api/steps'
import type { OrderReceipt } from '../../api/types'
import Colleague from '../../case/queue/Colleague.vue'
import { nameOfCode } from '../../district/names'
import { preloadComponent } from '../../lib/preload'
import Actions from '../../steps/Actions.vue'
import KeyCap from '../../ui/KeyCap.vue'
import Listing from '../../ui/Listing.vue'
import { t } from './words'

/** One order beside a department's list: its case, and the keys of the desk. */
const props = defineProps<{ id: string }>()
const step = defineModel<string>('step', { required: true })
const emit = defineEmits<{ sign: []; done: [notice: string] }>()

const Case = preloadComponent(() => import('../../case/Case.vue'))
/** Only paper shows it, so the desk does not wait for it. */
const Slip = defineAsyncComponent(() => import('./Slip.vue'))

const found = read(() => url('/department/orders/{order_id}', { order_id: props.id }))
const order = found.answer

const place = computed(() =>
  [nameOfCode(order.value?.community), nameOfCode(order.value?.grid), order.value?.case?.address]
    .filter(Boolean)
    .join(' '),
)
/** Whoever reads an order that has ended is not at work on its case, and does not need to know who is. */
const isOpen = computed(() => ['offered', 'signed', 'suspended'].includes(order.value?.state ?? ''))
const print = () => window.print()

async function finish(receipt: unknown) {
  await found.refresh()
  emit('done', (receipt as OrderReceipt).state === 'completed' ? t.completed : t.taken)
}
</script>

<template>
  <Listing :reading="found" :empty="false" nothing="">
    <Case v-if="order" :view="order.case" :order="order" layout="pane">
      <template #now>
        <Colleague v-if="isOpen" :id="order.case_id" />
        <button v-if="!step && allows(order, 'sign')" type="button" class="button main" @click="emit('sign')">{{ t.sign }} <KeyCap of="s" /></button>
        <Actions v-model="step" :view="order" :without="['sign']" :keys="{ complete: 'e' }" @done="finish" />
        <Actions v-if="order.case && !order.sandbox" v-model="step" :view="order.case" @done="refreshAll" />
        <button type="button" class="button plain print" @click="print">{{ t.print }} <KeyCap of="p" /></button>
      </template>
      <template #default="{ lines }"><Slip :order="order" :place="place" :lines="lines" /></template>
    </Case>
  </Listing>
</template>

<style scoped>
.print {
  justify-self: start;
  padding: 0;
}
</style>
