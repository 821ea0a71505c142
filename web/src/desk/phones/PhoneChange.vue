<script setup lang="ts">
import { computed } from 'vue'
import type { PhoneChangeView } from '../../api/types'
import { formatDateTime } from '../../time/format'
import { t } from './words'

/** One change of a phone number: its status, and who made it. */
const { change } = defineProps<{ change: PhoneChangeView }>()
const joinParts = (...parts: unknown[]) => parts.filter(Boolean).join(' · ')
const statusText = computed(() => {
  if (change.confirmed_at)
    return joinParts(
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
  <p>{{ statusText }}</p>
  <p class="soft">
    {{
      joinParts(
        formatDateTime(change.changed_at),
        change.changed_by && t.changedBy(change.changed_by),
        change.old_number_told === false && t.notTold,
      )
    }}
    <template v-if="change.vote_id">
      ·
      <a :href="`/votes/${change.vote_id}`">{{ t.vote }}</a>
    </template>
  </p>
</template>
