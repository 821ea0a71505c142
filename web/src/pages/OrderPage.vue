<script setup lang="ts">
import { watch, type Component } from 'vue'
import { useQuery } from '../api/query'
import { url } from '../api/routes'
import { preloadComponent } from '../lib/preload'
import { useChoice } from '../router/choice'
import { hasDesk, id, wideScreen } from '../router/router'
import Listing from '../ui/Listing.vue'
import { words } from '../words/words'
import PageFrame from './PageFrame.vue'

// An order's own page, which shows its case to the department.

const orderId = id.value
const isAtDesk = hasDesk.value && wideScreen.matches
const Case = preloadComponent<Component>(() =>
  isAtDesk ? import('../case/Case.vue') : import('../case/PhoneCase.vue'),
)
const orderQuery = useQuery(() => url('/department/orders/{order_id}', { order_id: orderId }))
const order = orderQuery.data
const { chosen, choose } = useChoice()

// After a step, the phone's copy of the page must not offer it again.
watch(order, (current, earlier) => {
  if (!isAtDesk && current && earlier && current.version > earlier.version)
    import('../phone/prefetch').then(({ prefetchOrders }) => prefetchOrders([current])).catch(() => {})
})
</script>

<template>
  <PageFrame :desk="isAtDesk" :title="words.orders" back="/">
    <Listing :query="orderQuery" :empty="false" empty-text="">
      <Case v-if="order" :view="order.case" :order="order" :step="chosen" @update:step="choose" />
    </Listing>
  </PageFrame>
</template>
