<script setup lang="ts">
import type { CaseView } from '../api/types'
import { moment } from '../words/time'
import { caseTitle } from '../words/title'
import type { Names } from './names'
import { t } from './words'

/** 并案: the reports that were merged into a case. Each leads to its own page, where a wrong merge is undone. */
defineProps<{ view: CaseView; names: Names }>()
</script>

<template>
  <section v-if="view.merged_count">
    <h2>{{ t.mergedReports(view.merged_count) }}</h2>
    <ul v-if="view.merged?.length">
      <li v-for="each in view.merged" :key="each.case_id">
        <a :href="`/cases/${each.case_id}`">{{ caseTitle(each.excerpt, each.category) }}</a>
        <p class="soft">{{ [names.place(each.grid, each.reported_at), each.address, moment(each.reported_at)].filter(Boolean).join(' · ') }}</p>
      </li>
    </ul>
  </section>
</template>

<style scoped>
li {
  padding: var(--gap-2) 0;
  border-bottom: 1px solid var(--line);
  overflow-wrap: anywhere;
}
</style>
