<script setup lang="ts">
import { computed, ref } from 'vue'
import { read } from '../../api/answers'
import { url } from '../../api/routes'
import type { OrderView, Point } from '../../api/types'
import { inOneLanguage } from '../../district/title'
import { PlaceMap } from '../../map/placeMap'
import type { Mark } from '../../map/source'
import { places } from '../../session/session'
import Listing from '../../ui/Listing.vue'
import { named } from '../../words/words'
import { dueOf } from '../queue/due'
import { t } from './words'

/** A department's open orders on a map. */
const MOST = 100
/** Degrees within which orders share a mark, since the closest map cannot tell them apart. */
const NEAR = 0.0003
const found = read(() => url('/department/orders', { order: 'due', limit: MOST }))
const orders = computed(() => found.answer.value?.items ?? [])
const names = computed(() => found.answer.value?.names)
const titleOf = (order: OrderView) => inOneLanguage(order.excerpt ?? '') || named(names.value, order.category)

function pointOf(order: OrderView): Point | null {
  const at = order.point ?? places.value.find(({ code }) => code === order.grid)
  return at?.longitude_deg == null ? null : { longitude_deg: at.longitude_deg, latitude_deg: at.latitude_deg! }
}

const spots = computed(() => {
  const all: { point: Point; orders: OrderView[] }[] = []
  for (const order of orders.value) {
    const point = pointOf(order)
    if (!point) continue
    const near = all.find(
      ({ point: at }) =>
        Math.hypot(at.longitude_deg - point.longitude_deg, at.latitude_deg - point.latitude_deg) < NEAR,
    )
    if (near) near.orders.push(order)
    else all.push({ point, orders: [order] })
  }
  return all
})
const marks = computed<Mark[]>(() =>
  spots.value.map(({ point, orders: here }) => ({
    code: here[0]!.order_id,
    point,
    count: here.length,
    label: here.map(titleOf).join('\n'),
  })),
)
const chosen = ref('')
/** Until a mark is chosen, the list has the orders that the map cannot show. */
const listed = computed(
  () =>
    spots.value.find(spot => spot.orders.some(each => each.order_id === chosen.value))?.orders ??
    orders.value.filter(each => !pointOf(each)),
)
</script>

<template>
  <Listing :reading="found" :empty="!orders.length" :nothing="t.noOrders">
    <p class="soft">{{ t.mapHow }} {{ found.answer.value?.next_cursor && t.mapOfFirst(MOST) }}</p>
    <div class="marked"><PlaceMap :marks="marks" @chosen="chosen = $event" /></div>
    <ul>
      <li v-for="each in listed" :key="each.order_id">
        <a :href="`/orders/${each.order_id}`">{{ titleOf(each) }}</a>
        <p class="soft">{{ named(names, each.grid) }} {{ each.address }} {{ dueOf(each.due_at)?.text }}</p>
      </li>
    </ul>
  </Listing>
</template>

<style scoped>
/* A mark at the middle of a grid lies on the grid's name. */
.marked :deep(.leaflet-marker-pane) {
  z-index: 660;
}
li {
  padding: var(--gap-2) 0;
  overflow-wrap: anywhere;
}
</style>
