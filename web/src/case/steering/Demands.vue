<script setup lang="ts">
import ProgressForm from './ProgressForm.vue'
import { endOfDay } from '../../time/calendar'
import { computed } from 'vue'
import type { OrderView } from '../../api/types'
import { isPast } from '../../time/clock'
import { formatFullDate, formatDateTime } from '../../time/format'
import type { Names } from '../names'
import './demands.css'
import { ownDepartment } from './marks'
import { supervisorOf } from './supervision'
import { t } from './words'

/** What the guidance centre demands of an order, and what was answered. The department answers here if it is its `own`. */
const props = defineProps<{ order: OrderView; orders: OrderView[]; names: Names; own: boolean }>()

const parts = computed(() => (props.order.parts ?? []).filter(each => each.urged_at || each.progress))
const isLate = computed(() => props.order.state !== 'completed' && isPast(endOfDay(props.order.supervision?.due_on ?? '')))
const isAsked = computed(() => {
  const part = props.order.parts?.find(each => each.department === ownDepartment())
  return props.own && !!(props.order.supervision || part?.urged_at || (part?.progress && part.due_at))
})
</script>

<template>
  <section class="demands" :aria-label="t.title">
    <template v-if="order.supervision">
      <strong>{{ (isLate ? t.supervisedLate : t.supervised)(formatFullDate(order.supervision.due_on)) }}</strong>
      <p>{{ order.supervision.text }}</p>
      <p>{{ t.given(supervisorOf(orders), formatDateTime(order.supervision.at)) }}</p>
    </template>
    <template v-for="each in parts" :key="each.department">
      <strong v-if="each.urged_at">{{ t.urged(names.department(each.department, each.urged_at), formatDateTime(each.urged_at)) }}</strong>
      <p v-if="each.progress_at">{{ t.progress(names.department(each.department, each.progress_at), formatDateTime(each.progress_at)) }}{{ each.progress }}</p>
    </template>
    <ProgressForm v-if="isAsked" :key="order.order_id" :case-id="order.case_id" :order-id="order.order_id" />
  </section>
</template>
