<script setup lang="ts">
import { computed } from 'vue'
import type { OrderView } from '../../api/types'
import type { Names } from '../names'
import { describeRedirect } from './redirect'
import { t } from './words'

/** Tells a department why an order was redirected to it, or where its order went. */
const props = defineProps<{ order: OrderView; orders: OrderView[]; names: Names }>()

const redirect = computed(() => describeRedirect(props.order, props.orders, props.names))
</script>

<template>
  <section v-if="redirect">
    <p>
      <strong>{{ redirect.title }}</strong>
    </p>
    <p v-if="redirect.reason" class="reason">{{ redirect.reason }}</p>
    <p v-if="redirect.next">
      <a :href="`/orders/${redirect.next}`">{{ t.openNext }}</a>
    </p>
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
