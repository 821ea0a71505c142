<script setup lang="ts">
import { computed, defineAsyncComponent } from 'vue'
import { allows } from '../api/steps'
import type { OrderView } from '../api/types'
import { isPast } from '../time/clock'
import { formatFullDate } from '../time/format'
import type { Names } from './names'
import { t } from './words'

/** Shows an order's lead and co-handling departments, and what the order is waiting for. */
const props = defineProps<{ order: OrderView; names: Names }>()
const Designation = defineAsyncComponent(() => import('./centre/Designation.vue'))

const departmentName = (code: string): string => props.names.department(code, props.order.offered_at)
const parts = computed(() => (props.order.co_handlers.length ? (props.order.parts ?? []) : []))
/** Whether the user's department only co-handles the order: the server then leaves out the lead's part. */
const isCoHandler = computed(() => !!parts.value.length && parts.value.every(({ part }) => part !== 'lead'))
const waitingMessage = computed(() => {
  const { asked, state, review_on: review } = props.order
  if (asked)
    return asked.kind === 'extension'
      ? t.asks.extension(asked.days!)
      : t.asks.suspension(formatFullDate(asked.review_on!))
  if (review) return t.suspendedUntil(formatFullDate(review))
  if (isCoHandler.value) return state === 'offered' ? t.leadSignsFirst : ''
  const hasOpenParts = parts.value.some(part => part.part !== 'lead' && part.state === 'open')
  return state === 'signed' && hasOpenParts ? t.partsFirst : ''
})
/** Whether only the passed deadline stops the lead department from asking for an extension. */
const isTooLateToExtend = computed(() => {
  const { order } = props
  const isLeadWithoutRequest = allows(order, 'ask_suspension')
  return isLeadWithoutRequest && !allows(order, 'ask_extension') && isPast(order.due_at)
})
/** Whether the timeline already shows a department's result. It lacks those submitted before a redirect. */
const isInTimeline = (department: string): boolean =>
  !!props.order.history?.some(entry => entry.department === department)
</script>

<template>
  <p v-if="isCoHandler">
    <strong>{{ t.youCoHandle(departmentName(order.department)) }}</strong>
  </p>
  <ul v-if="parts.length">
    <li v-for="part in parts" :key="part.department">
      {{ departmentName(part.department) }}
      <span class="soft">{{ part.part === 'lead' ? t.lead : t.coHandler }} · {{ t.parts[part.state] }}</span>
      <p v-if="part.result_text && !isInTimeline(part.department)">{{ part.result_text }}</p>
    </li>
  </ul>
  <Designation v-if="order.designated || order.designates || order.state === 'returned'" :order="order" />
  <p v-if="waitingMessage" class="waits">{{ waitingMessage }}</p>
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
