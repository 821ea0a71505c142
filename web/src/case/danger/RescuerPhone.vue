<script setup lang="ts">
import { computed } from 'vue'
import { useQuery } from '../../api/query'
import { t } from './words'

/** Shows the duty phone of the department or community that responds to a danger. */
const props = defineProps<{ department: string; community: string; name: string }>()

/** The department code that all communities share. */
const COMMUNITY_DEPARTMENT = 'COM'
const { data: dutyPhones } = useQuery(() => '/duty-phones')
const phone = computed(
  () => dutyPhones.value?.phones[props.department === COMMUNITY_DEPARTMENT ? props.community : props.department],
)
</script>

<template>
  <a v-if="phone" :href="`tel:${phone}`">
    <strong>{{ t.dutyPhone(name, phone) }}</strong>
  </a>
  <span v-else-if="dutyPhones">{{ t.noDutyPhone(name) }}</span>
</template>
