<script setup lang="ts">
import { computed } from 'vue'
import { read } from '../../api/answers'
import { t } from './words'

/** Shows the duty phone of the department or community that responds to a danger. */
const props = defineProps<{ department: string; community: string; name: string }>()

const { answer } = read(() => '/duty-phones')
const phone = computed(() => answer.value?.phones[props.department === 'COM' ? props.community : props.department])
</script>

<template>
  <a v-if="phone" :href="`tel:${phone}`">
    <strong>{{ t.dutyPhone(name, phone) }}</strong>
  </a>
  <span v-else-if="answer">{{ t.noDutyPhone(name) }}</span>
</template>
