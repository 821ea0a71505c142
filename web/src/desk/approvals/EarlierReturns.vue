<script setup lang="ts">
import { computed, watch } from 'vue'
import { useQuery } from '../../api/query'
import { url } from '../../api/routes'
import type { OrderView } from '../../api/types'
import { nameOfCode } from '../../district/names'
import { formatDateTime } from '../../time/format'
import DetailList from '../queue/DetailList.vue'
import { t } from './words'

/** The departments that returned a case before this order, and why; the latest first. */
const props = defineProps<{ order: OrderView }>()
const emit = defineEmits<{ loaded: [departments: string[]] }>()

const orders = useQuery(() => url('/cases/{case_id}/orders', { case_id: props.order.case_id })).data
const returns = computed(() =>
  orders.value?.items.filter(each => each.state === 'returned' && each.order_id !== props.order.order_id),
)
watch(returns, items => emit('loaded', items?.map(each => each.department) ?? []))
</script>

<template>
  <section v-for="{ order_id: id, department, ending } in returns" :key="id">
    <h3>{{ t.returnedBefore(nameOfCode(department), formatDateTime(ending!.at)) }}</h3>
    <DetailList
      :items="[
        [t.reason, ending!.text],
        [t.legalBasis, ending!.legal_basis],
        [t.suggested, nameOfCode(ending!.suggested)],
      ]"
    />
  </section>
</template>

<style scoped>
section {
  display: grid;
  gap: var(--gap-2);
}
</style>
