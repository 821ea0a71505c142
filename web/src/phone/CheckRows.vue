<script setup lang="ts">
import { computed } from 'vue'
import type { CasePage } from '../api/types'
import { t } from '../care/round/words'
import { caseTitle } from '../district/caseTitle'
import { nameOfCategory } from '../district/categoryName'
import { waiting } from '../outbox/outbox'
import { isPast } from '../time/clock'
import { formatDateTime } from '../time/format'
import ListRow from '../ui/ListRow.vue'
import { named, words } from '../words/words'

/** The cases that a grid worker has to check. Those with a check in the outbox come last. */
const { page } = defineProps<{ page: CasePage | null }>()
const hasQueuedCheck = (id: string) =>
  waiting.value.some(({ kind, caseId }) => caseId === id && (kind === 'check' || kind === 'failCheck'))

function rowStatus({ case_id: caseId, due_at: dueAt }: CasePage['items'][number]) {
  if (hasQueuedCheck(caseId)) return { state: t.checkWaits, tone: 'done' } as const
  if (isPast(dueAt)) return { state: words.late, tone: 'late' } as const
  return { state: dueAt ? words.dueBy(formatDateTime(dueAt)) : '', tone: 'waits' } as const
}

const rows = computed(() =>
  [...(page?.items ?? [])].sort(
    (one, other) => Number(hasQueuedCheck(one.case_id)) - Number(hasQueuedCheck(other.case_id)),
  ),
)
</script>

<template>
  <ul>
    <ListRow
      v-for="each in rows"
      :key="each.case_id"
      :href="`/cases/${each.case_id}`"
      :preview="each.preview"
      :title="caseTitle(each.excerpt, each)"
      :note="each.address || nameOfCategory(each) || named(page?.names, each.category)"
      v-bind="rowStatus(each)"
    />
  </ul>
</template>

<style scoped src="./rows.css" />
