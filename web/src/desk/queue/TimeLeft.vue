<script setup lang="ts">
import { computed } from 'vue'
import { dueOf } from '../../case/queue/due'
import { categories } from '../../session/session'
import { formatDateTime } from '../../time/format'
import { t } from './words'

/** How much time is left, until when, and why. */
const props = defineProps<{
  due: string | null | undefined
  category?: string | null
  provisional?: boolean | undefined
}>()
const left = computed(() => dueOf(props.due))
const why = computed(() => {
  const [, n, unit] =
    /^(\d+)(\D+)$/.exec(categories.value.find(({ code }) => code === props.category)?.limit ?? '') ?? []
  return n && unit ? t.limit(n, unit) : ''
})
</script>

<template>
  <div v-if="left">
    <p class="left" :class="{ late: left.isLate }">{{ left.text }}</p>
    <p>{{ t.dueAt(formatDateTime(due!)) }}</p>
    <p v-if="why" class="soft">{{ why }}</p>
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
