<script setup lang="ts">
import { computed, watch } from 'vue'
import type { OrderView } from '../../api/types'
import { t } from './words'

/**
 * Says that open orders came without their texts, and asks again until they have them. The gateway leaves them out
 * while intake is slow or has not yet heard of the order. An order that has ended may lack them for good.
 */
const props = defineProps<{ orders: OrderView[]; refresh: () => Promise<unknown> }>()

const FIRST_PAUSE_MS = 3000
const LONGEST_PAUSE_MS = 30_000
const OPEN = ['offered', 'signed', 'suspended']

const missing = computed(
  () => props.orders.filter(each => each.excerpt === null && !each.sandbox && OPEN.includes(each.state)).length,
)
watch(
  () => missing.value > 0,
  async (isWanted, _before, onCleanup) => {
    onCleanup(() => (isWanted = false))
    for (let ms = FIRST_PAUSE_MS; isWanted; ms = Math.min(2 * ms, LONGEST_PAUSE_MS)) {
      await new Promise(done => setTimeout(done, ms))
      if (isWanted) await props.refresh()
    }
  },
  { immediate: true },
)
</script>

<template>
  <p v-if="missing" role="status">{{ t.missingTexts(missing) }}</p>
</template>
