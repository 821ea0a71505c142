<script setup lang="ts">
import type { OrderView } from '../../api/types'
import DistrictPhones from '../../district/DistrictPhones.vue'
import { hasRole } from '../../session/session'
import { t } from './words'

/** Who decides where a returned order goes, and whether its department can return it. */
defineProps<{ order: OrderView }>()
</script>

<template>
  <p v-if="order.designates"><strong>{{ t.designates }}</strong></p>
  <p v-else-if="order.designated && order.state === 'offered' && hasRole('department')">{{ t.youAreDesignated }}</p>
  <p v-else-if="order.designated && !hasRole('resident')" class="soft">{{ t.designated }}</p>
  <p v-else-if="order.state === 'returned' && order.ending?.suggested && !order.history?.some(each => each.detail.to) && hasRole('department')" class="soft">{{ t.onlySuggested }} <DistrictPhones /></p>
</template>
