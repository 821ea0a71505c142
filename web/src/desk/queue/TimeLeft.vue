<script setup lang="ts">
import { computed } from 'vue'
import { describeDue } from '../../case/queue/due'
import { categories } from '../../session/session'
import { formatDateTime } from '../../time/format'
import { t } from './words'

/** Shows the time left, the deadline, and the category's time limit. */
const props = defineProps<{
  due: string | null | undefined
  category?: string | null
  provisional?: boolean | undefined
}>()
const remaining = computed(() => describeDue(props.due))
const limitText = computed(() => {
  const limit = categories.value.find(({ code }) => code === props.category)?.limit ?? ''
  const [, amount, unit] = /^(\d+)(\D+)$/.exec(limit) ?? []
  return amount && unit ? t.limit(amount, unit) : ''
})
</script>

<template>
  <div v-if="remaining">
    <p class="left" :class="{ late: remaining.isLate }">{{ remaining.text }}</p>
    <p>{{ t.dueAt(formatDateTime(due!)) }}</p>
    <p v-if="limitText" class="soft">{{ limitText }}</p>
    <p v-if="provisional" class="soft">{{ t.provisional }}</p>
  </div>
</template>

<style scoped>
.left {
  font-size: 1.75rem;
  font-weight: 650;
  line-height: 1.3;
  font-variant-numeric: tabular-nums;
}
.late {
  color: var(--seal);
}
</style>
