<script setup lang="ts">
import { computed, watch } from 'vue'
import type { OrderView } from '../../api/types'
import { isOpen } from './marks'
import { t } from './words'

/**
 * Says that open orders came without their texts, and asks again until they have them. The gateway leaves them out
 * while intake is slow or has not yet heard of the order. An order that has ended may lack them for good.
 */
const props = defineProps<{ orders: OrderView[]; refresh: () => Promise<unknown> }>()

const FIRST_PAUSE_MS = 3000
const LONGEST_PAUSE_MS = 30_000

const missingCount = computed(
  () => props.orders.filter(order => order.excerpt === null && !order.sandbox && isOpen(order)).length,
)
watch(
  () => missingCount.value > 0,
  async (shouldRetry, _before, onCleanup) => {
    onCleanup(() => (shouldRetry = false))
    for (let ms = FIRST_PAUSE_MS; shouldRetry; ms = Math.min(2 * ms, LONGEST_PAUSE_MS)) {
      await new Promise(resolve => setTimeout(resolve, ms))
      if (shouldRetry) await props.refresh()
    }
  },
  { immediate: true },
)
</script>

<template>
  <p v-if="missingCount" role="status">{{ t.missingTexts(missingCount) }}</p>
</template>
