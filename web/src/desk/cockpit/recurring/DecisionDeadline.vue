<script setup lang="ts">
import { computed } from 'vue'
import { isPast } from '../../../time/clock'
import { formatDateTime } from '../../../time/format'
import { t } from './words'

/** Who must bring a referred problem to a decision, and by when. */
const props = defineProps<{ at: string }>()
const isLate = computed(() => isPast(props.at))
</script>

<template>
  <p :class="{ fault: isLate }">
    {{ t.due(formatDateTime(at)) }}
    <template v-if="isLate">· {{ t.late }}</template>
  </p>
</template>
