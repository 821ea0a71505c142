<script setup lang="ts">
import { read } from '../api/answers'
import { url } from '../api/routes'
import Case from '../case/Case.vue'
import { useChoice } from '../router/choice'
import { hasDesk, id, wide } from '../router/router'
import Listing from '../ui/Listing.vue'
import { words } from '../words/words'
import PageFrame from './PageFrame.vue'

/** 工单: the address of an order, which shows its case to the department that handles it. */
const of = id.value
const desk = hasDesk.value && wide.matches
const found = read(() => url('/department/orders/{order_id}', { order_id: of }))
const order = found.answer
const { chosen, choose } = useChoice()
</script>

<template>
  <PageFrame :desk="desk" :title="words.orders" back="/">
    <Listing :reading="found" :empty="false" nothing="">
      <Case v-if="order" :view="order.case" :order="order" :layout="desk ? 'desk' : 'phone'" :step="chosen" @update:step="choose" />
    </Listing>
  </PageFrame>
</template>
