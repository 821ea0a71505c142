<script setup lang="ts">
import { computed } from 'vue'
import type { PhoneChangeView } from '../../api/types'
import { formatDateTime } from '../../time/format'
import { t } from './words'

/** Who changed a number, and what has become of that. */
const { change } = defineProps<{ change: PhoneChangeView }>()
const line = (...parts: unknown[]) => parts.filter(Boolean).join(' · ')
const state = computed(() => {
  if (change.confirmed_at)
    return line(
      t.confirmed,
      formatDateTime(change.confirmed_at),
      change.confirmed_by,
      change.checked && t.checks[change.checked],
    )
  if (change.is_removal) return t.removed
  return change.is_pending ? t.pending : t.replaced
})
</script>

<template>
  <p>{{ state }}</p>
  <p class="soft">
    {{ line(formatDateTime(change.changed_at), change.changed_by && t.changedBy(change.changed_by), change.old_number_told === false && t.notTold) }}
    <template v-if="change.vote_id"> · <a :href="`/votes/${change.vote_id}`">{{ t.vote }}</a></template>
  </p>
</template>
