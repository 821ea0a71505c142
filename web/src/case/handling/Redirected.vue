<script setup lang="ts">
import { computed } from 'vue'
import type { OrderView } from '../../api/types'
import type { Names } from '../names'
import { redirectOf } from './redirect'
import { t } from './words'

/** What a department reads of a redirect: why the order has come, or where it has gone. */
const props = defineProps<{ order: OrderView; orders: OrderView[]; names: Names }>()

const told = computed(() => redirectOf(props.order, props.orders, props.names))
</script>

<template>
  <section v-if="told">
    <p><strong>{{ told.title }}</strong></p>
    <p v-if="told.reason" class="reason">{{ told.reason }}</p>
    <p v-if="told.next"><a :href="`/orders/${told.next}`">{{ t.openNext }}</a></p>
  </section>
</template>

<style scoped>
section {
  padding: var(--gap-3) var(--gap-4);
  border-radius: var(--round);
  background: var(--lantern-pale);
}
.reason {
  white-space: pre-wrap;
  overflow-wrap: anywhere;
}
</style>
