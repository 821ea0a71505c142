<script setup lang="ts">
import { computed } from 'vue'
import type { OrderView } from '../../api/types'
import { entries } from '../../outbox/outbox'
import { formatRelative } from '../../time/format'
import ListRow from '../../ui/ListRow.vue'
import { t } from './words'

/** The order that was last completed on this phone: it has left the list, so this says that its result has arrived. */
const props = defineProps<{ orders: Pick<OrderView, 'case_id' | 'order_id'>[] }>()

const SHOWN_MS = 12 * 3_600_000
const last = computed(() =>
  entries.value.find(
    ({ kind, state, keptAt }) => kind === 'complete' && state === 'arrived' && Date.now() - keptAt < SHOWN_MS,
  ),
)
const pageOf = (path: string) => /\/orders\/[^/]+/.exec(path)?.[0]
const hasComeBack = computed(() =>
  props.orders.some(each => each.case_id === last.value?.caseId && !last.value?.path.includes(each.order_id)),
)
</script>

<template>
  <ul v-if="last && !hasComeBack">
    <ListRow :href="pageOf(last.path)" :title="last.title" :note="`${t.arrived} · ${formatRelative(last.keptAt)}`" :state="last.path.endsWith('/parts') ? t.lead : t.check" />
  </ul>
</template>

<style scoped>
ul {
  margin-top: var(--gap-4);
}
</style>
