<script setup lang="ts">
import { computed } from 'vue'
import type { CasePage } from '../api/types'
import { t } from '../care/round/words'
import { caseTitle } from '../district/title'
import { waiting } from '../outbox/outbox'
import { isPast } from '../time/clock'
import { formatDateTime } from '../time/format'
import ListRow from '../ui/ListRow.vue'
import { named, words } from '../words/words'

/** The cases that a grid worker has to check, with the time that is left; last, those whose check waits to be sent. */
const { page } = defineProps<{ page: CasePage | null }>()
const isChecked = (id: string) =>
  waiting.value.some(({ kind, caseId }) => caseId === id && (kind === 'check' || kind === 'failCheck'))
const rows = computed(() =>
  (page?.items ?? [])
    .map(each => ({ ...each, isChecked: isChecked(each.case_id) }))
    .sort((one, other) => Number(one.isChecked) - Number(other.isChecked)),
)
</script>

<template>
  <ul>
    <ListRow
      v-for="each in rows"
      :key="each.case_id"
      :href="`/cases/${each.case_id}`"
      :preview="each.preview"
      :title="caseTitle(each.excerpt, each.category)"
      :note="each.address || named(page?.names, each.category)"
      :state="each.isChecked ? t.checkWaits : each.due_at ? (isPast(each.due_at) ? words.late : words.dueBy(formatDateTime(each.due_at))) : ''"
      :tone="each.isChecked ? 'done' : isPast(each.due_at) ? 'late' : 'waits'"
    />
  </ul>
</template>

<style scoped>
ul {
  display: grid;
  gap: var(--gap-3);
  margin-top: var(--gap-4);
}
</style>
