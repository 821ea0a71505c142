<script setup lang="ts">
import { computed, defineAsyncComponent } from 'vue'
import { allows } from '../api/steps'
import type { OrderView } from '../api/types'
import { isPast } from '../time/clock'
import { formatFullDate } from '../time/format'
import type { Names } from './names'
import { t } from './words'

/** Who leads an order, who helps, and what it waits for. */
const props = defineProps<{ order: OrderView; names: Names }>()
const Designation = defineAsyncComponent(() => import('./centre/Designation.vue'))

const nameOf = (code: string): string => props.names.department(code, props.order.offered_at)
const parts = computed(() => (props.order.co_handlers.length ? (props.order.parts ?? []) : []))
/** A co-handler is told of its own part alone. */
const isCoHandler = computed(() => !!parts.value.length && parts.value.every(({ part }) => part !== 'lead'))
const waitsFor = computed(() => {
  const { asked, state, review_on: review } = props.order
  if (asked)
    return asked.kind === 'extension'
      ? t.asks.extension(asked.days!)
      : t.asks.suspension(formatFullDate(asked.review_on!))
  if (review) return t.suspendedUntil(formatFullDate(review))
  if (isCoHandler.value) return state === 'offered' ? t.leadSignsFirst : ''
  const areOpen = parts.value.some(each => each.part !== 'lead' && each.state === 'open')
  return state === 'signed' && areOpen ? t.partsFirst : ''
})
/** Only the lead, with no request pending, would look for an extension; it can still ask for a suspension. */
const isTooLateToExtend = computed(() => {
  const { order } = props
  return allows(order, 'ask_suspension') && !allows(order, 'ask_extension') && isPast(order.due_at)
})
/** The story tells a result, unless it was handed in under an order that has been redirected since. */
const isTold = (department: string): boolean => !!props.order.history?.some(each => each.department === department)
</script>

<template>
  <p v-if="isCoHandler"><strong>{{ t.youCoHandle(nameOf(order.department)) }}</strong></p>
  <ul v-if="parts.length">
    <li v-for="part in parts" :key="part.department">
      {{ nameOf(part.department) }} <span class="soft">{{ part.part === 'lead' ? t.lead : t.coHandler }} · {{ t.parts[part.state] }}</span>
      <p v-if="part.result_text && !isTold(part.department)">{{ part.result_text }}</p>
    </li>
  </ul>
  <Designation v-if="order.designated || order.designates || order.state === 'returned'" :order="order" />
  <p v-if="waitsFor" class="waits">{{ waitsFor }}</p>
  <p v-if="isTooLateToExtend" class="soft">{{ t.tooLateToExtend }}</p>
</template>

<style scoped>
li p {
  white-space: pre-wrap;
  overflow-wrap: anywhere;
}
.waits {
  padding: var(--gap-2) var(--gap-3);
  border-radius: var(--round);
  background: var(--lantern-pale);
  color: var(--lantern);
}
</style>
