<script setup lang="ts">
import { computed } from 'vue'
import type { OrderView } from '../../api/types'
import { endOfDay } from '../../time/calendar'
import { isPast } from '../../time/clock'
import { formatFullDate, formatDateTime } from '../../time/format'
import type { Names } from '../names'
import ProgressForm from './ProgressForm.vue'
import './demands.css'
import { isPassedToUser, ownDepartment } from './marks'
import { formatInstructedBy, latestSupervisor } from './supervision'
import { t } from './words'

/** Shows the urging and supervision of an order, and lets its department report progress. */
const props = defineProps<{ order: OrderView; orders: OrderView[]; names: Names; isOwnOrder: boolean }>()

const urgedParts = computed(() => (props.order.parts ?? []).filter(part => part.urged_at || part.progress))
const isLate = computed(
  () => props.order.state !== 'completed' && isPast(endOfDay(props.order.supervision?.due_on ?? '')),
)
const canReportProgress = computed(() => {
  const part = props.order.parts?.find(part => part.department === ownDepartment())
  return (
    props.isOwnOrder &&
    !isPassedToUser(props.order) &&
    !!(props.order.supervision || part?.urged_at || (part?.progress && part.due_at))
  )
})
</script>

<template>
  <section class="demands" :aria-label="t.title">
    <template v-if="order.supervision">
      <strong>{{ (isLate ? t.supervisedLate : t.supervised)(formatFullDate(order.supervision.due_on)) }}</strong>
      <p v-if="order.supervision.instructed_by">{{ formatInstructedBy(order.supervision) }}</p>
      <p>{{ order.supervision.text }}</p>
      <p>{{ t.given(latestSupervisor(orders), formatDateTime(order.supervision.at)) }}</p>
    </template>
    <template v-for="part in urgedParts" :key="part.department">
      <strong v-if="part.urged_at">
        {{ t.urged(names.department(part.department, part.urged_at), formatDateTime(part.urged_at)) }}
      </strong>
      <p v-if="part.progress_at">
        {{ t.progress(names.department(part.department, part.progress_at), formatDateTime(part.progress_at))
        }}{{ part.progress }}
      </p>
    </template>
    <ProgressForm v-if="canReportProgress" :key="order.order_id" :case-id="order.case_id" :order-id="order.order_id" />
  </section>
</template>
