<script setup lang="ts">
import { isOffline } from '../../api/network'
import { useQuery } from '../../api/query'
import { url } from '../../api/routes'
import { useCase } from '../view/state'
import CompletionQuestion from './CompletionQuestion.vue'

/** Completes an incident's order and ends the incident in one step. The slot holds the order's form. */
defineProps<{ orderId: string; onCancel?: (() => void) | undefined }>()
defineSlots<{ default(props: { end: () => void }): unknown }>()
const emit = defineEmits<{ restored: [] }>()

const { caseId, confirmStep } = useCase()
const { data: incident, error } = useQuery(() => url('/incidents/{incident_id}/public', { incident_id: caseId }))

function onRestored(message: string) {
  confirmStep(message)
  emit('restored')
}
</script>

<template>
  <div>
    <CompletionQuestion
      v-if="incident?.state === 'open'"
      v-slot="{ end }"
      :incident="incident"
      :order-id="orderId"
      :on-cancel="onCancel"
      @restored="onRestored"
    >
      <slot :end="end" />
    </CompletionQuestion>
    <!-- If the incident cannot be read, the order can still be completed, and the end remains a to-do. -->
    <slot v-else-if="incident || error || isOffline" :end="() => {}" />
  </div>
</template>
