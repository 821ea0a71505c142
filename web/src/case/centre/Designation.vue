<script setup lang="ts">
import { computed } from 'vue'
import type { OrderView } from '../../api/types'
import DistrictPhones from '../../district/DistrictPhones.vue'
import { hasRole } from '../../session/session'
import { t } from './words'

/** Explains who reassigns a returned order, and whether the assignment is final. */
const { order } = defineProps<{ order: OrderView }>()
/** The order was returned with another department suggested, and has not been redirected yet. */
const hasPendingSuggestion = computed(
  () => order.state === 'returned' && order.ending?.suggested && !order.history?.some(entry => entry.detail.to),
)
</script>

<template>
  <p v-if="order.designates">
    <strong>{{ t.designates }}</strong>
  </p>
  <p v-else-if="order.designated && order.state === 'offered' && hasRole('department')">{{ t.youAreDesignated }}</p>
  <p v-else-if="order.designated && !hasRole('resident')" class="soft">{{ t.designated }}</p>
  <p v-else-if="hasPendingSuggestion && hasRole('department')" class="soft">
    {{ t.onlySuggested }}
    <DistrictPhones />
  </p>
</template>
