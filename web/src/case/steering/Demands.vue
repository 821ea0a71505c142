<script setup lang="ts">
import { computed } from 'vue'
import { useAction } from '../../api/action'
import { refreshAll } from '../../api/answers'
import { api } from '../../api/client'
import { ReportProgressLimits } from '../../api/lengths'
import { url } from '../../api/routes'
import type { OrderView } from '../../api/types'
import { draft } from '../../forms/legacyDraft'
import { isPast } from '../../time/clock'
import { formatFullDate, formatDateTime } from '../../time/format'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import type { Names } from '../names'
import './demands.css'
import { endOf, ownDepartment } from './marks'
import { supervisorOf } from './supervision'
import { t } from './words'

/** What the guidance centre demands of an order, and what was answered. The department answers here if it is its `own`. */
const props = defineProps<{ order: OrderView; orders: OrderView[]; names: Names; own: boolean }>()

const parts = computed(() => (props.order.parts ?? []).filter(each => each.urged_at || each.progress))
const isLate = computed(() => props.order.state !== 'completed' && isPast(endOf(props.order.supervision?.due_on ?? '')))
const isAsked = computed(() => {
  const part = props.order.parts?.find(each => each.department === ownDepartment())
  return props.own && !!(props.order.supervision || part?.urged_at || (part?.progress && part.due_at))
})
const form = draft(`progress ${props.order.order_id}`, { text: '' }, [])
const fields = form.fields
const sending = useAction()

async function report() {
  const text = fields.value.text.trim()
  if (!text) return void (sending.error = t.writeFirst)
  await sending.run(async () => {
    await api.post(url('/department/orders/{order_id}/progress', props.order), { text })
    form.clear()
    refreshAll()
  })
}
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
    <form v-if="isAsked" class="unprinted" novalidate @submit.prevent="report">
      <div class="field">
        <label for="progress">{{ t.newProgress }}</label>
        <textarea id="progress" v-model="fields.text" class="input" :readonly="sending.busy" rows="2" v-bind="ReportProgressLimits.text" />
      </div>
      <ErrorMessage :error="sending.error" />
      <button class="button" :disabled="sending.busy">{{ t.report }}</button>
    </form>
  </section>
</template>
