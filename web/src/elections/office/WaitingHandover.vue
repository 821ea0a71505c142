<script setup lang="ts">
import { computed } from 'vue'
import { useQuery } from '../../api/query'
import { formatFullDate } from '../../time/format'
import { openItemCount } from './term'
import { t } from './words'

// Leads the members of a new committee to their handover, until it is complete.

const { data } = useQuery(() => '/committee-terms', { canWait: true, skipRefreshAll: true })
const waiting = computed(
  () => data.value?.items.filter(({ handover }) => handover?.may_record && openItemCount(handover)) ?? [],
)
</script>

<template>
  <a
    v-for="{ election_id, handover } in waiting"
    :key="election_id"
    :href="`/office/${election_id}`"
    :class="{ late: handover!.is_overdue }"
  >
    {{ t.handoverWaits(openItemCount(handover!), formatFullDate(handover!.due_on)) }}
  </a>
</template>

<style scoped>
a {
  display: block;
  padding: var(--gap-2) var(--gap-3);
  border-radius: var(--round);
  background: var(--lantern-pale);
  color: var(--lantern);
  font-weight: 600;
}
.late {
  background: var(--seal-pale);
  color: var(--seal);
}
</style>
