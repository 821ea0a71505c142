<script setup lang="ts">
import { useQuery } from '../api/query'
import { url } from '../api/routes'
import Case from '../case/Case.vue'
import { useChoice } from '../router/choice'
import { hasDesk, id, wideScreen } from '../router/router'
import Listing from '../ui/Listing.vue'
import { words } from '../words/words'
import PageFrame from './PageFrame.vue'

// An order's own page, which shows its case to the department.

const orderId = id.value
const isAtDesk = hasDesk.value && wideScreen.matches
const orderQuery = useQuery(() => url('/department/orders/{order_id}', { order_id: orderId }))
const order = orderQuery.data
const { chosen, choose } = useChoice()
</script>

<template>
  <PageFrame :desk="isAtDesk" :title="words.orders" back="/">
    <Listing :query="orderQuery" :empty="false" empty-text="">
      <Case
        v-if="order"
        :view="order.case"
        :order="order"
        :layout="isAtDesk ? 'desk' : 'phone'"
        :step="chosen"
        @update:step="choose"
      />
    </Listing>
  </PageFrame>
</template>
