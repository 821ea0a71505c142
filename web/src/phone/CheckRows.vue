<script setup lang="ts">
import { now } from '../api/time'
import type { CasePage } from '../api/types'
import { moment } from '../words/time'
import { caseTitle } from '../words/title'
import { named, words } from '../words/words'
import Row from './Row.vue'

/** The cases that a grid worker has to check, with the time that is left. */
defineProps<{ page: CasePage | null }>()
const isLate = (due: string | null | undefined) => !!due && Date.parse(due) < now()
</script>

<template>
  <ul>
    <Row
      v-for="each in page?.items"
      :key="each.case_id"
      :href="`/cases/${each.case_id}`"
      :step="each.step"
      :preview="each.preview"
      :title="caseTitle(each.excerpt, each.category)"
      :note="each.address || named(page?.names, each.category)"
      :state="each.due_at ? (isLate(each.due_at) ? words.late : words.dueBy(moment(each.due_at))) : ''"
      :tone="isLate(each.due_at) ? 'late' : 'waits'"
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
