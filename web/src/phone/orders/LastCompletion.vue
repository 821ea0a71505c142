<script setup lang="ts">
import { computed } from 'vue'
import type { OrderView } from '../../api/types'
import { entries } from '../../outbox/outbox'
import { HOUR_MS, toServerTime } from '../../time/clock'
import { formatRelative } from '../../time/format'
import ListRow from '../../ui/ListRow.vue'
import { t } from './words'

/** Confirms that the last completion sent from this phone arrived, since its order is no longer listed. */
const props = defineProps<{ orders: Pick<OrderView, 'case_id' | 'order_id'>[] }>()

const VISIBLE_MS = 12 * HOUR_MS
const lastCompletion = computed(() =>
  entries.value.find(
    ({ kind, state, keptAt }) => kind === 'complete' && state === 'arrived' && Date.now() - keptAt < VISIBLE_MS,
  ),
)
const orderLink = (path: string) => /\/orders\/[^/]+/.exec(path)?.[0]
/** Whether the list has another order for the case that was just completed. */
const hasFollowUpOrder = computed(() =>
  props.orders.some(
    each => each.case_id === lastCompletion.value?.caseId && !lastCompletion.value?.path.includes(each.order_id),
  ),
)
</script>

<template>
  <ul v-if="lastCompletion && !hasFollowUpOrder">
    <ListRow
      :href="orderLink(lastCompletion.path)"
      :title="lastCompletion.title"
      :note="`${t.arrived} · ${formatRelative(toServerTime(lastCompletion.keptAt))}`"
      :state="lastCompletion.path.endsWith('/parts') ? t.lead : t.check"
    />
  </ul>
</template>

<style scoped>
ul {
  margin-top: var(--gap-4);
}
</style>
