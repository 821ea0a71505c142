<script setup lang="ts">
import { defineAsyncComponent } from 'vue'
import { allows } from '../../api/steps'
import type { OrderView } from '../../api/types'

/** The steps of an order within its unit: the review of the draft answer, and passing the order to a community. */
defineProps<{ order: OrderView }>()

const Draft = defineAsyncComponent(() => import('./Draft.vue'))
const Passing = defineAsyncComponent(() => import('./Passing.vue'))
</script>

<template>
  <Draft v-if="order.draft" :key="order.draft.result_id" :order="order" :draft="order.draft" />
  <Passing
    v-if="(order.passing && !order.completed_at && !order.ending) || allows(order, 'pass_down')"
    :order="order"
  />
</template>
