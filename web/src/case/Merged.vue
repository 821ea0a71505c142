<script setup lang="ts">
import { computed, defineAsyncComponent, ref } from 'vue'
import type { CaseView, MergedReport } from '../api/types'
import { may } from '../shell/session'
import { moment } from '../words/time'
import { caseTitle } from '../words/title'
import { t } from './centre/words'
import type { Names } from './names'

/** 并案: the reports that were merged into a case, or into one of those. A department reads them here alone. */
const props = defineProps<{ view: CaseView; names: Names }>()
const Unmerge = defineAsyncComponent(() => import('./centre/Unmerge.vue'))

const listed = computed(() => props.view.merged ?? [])
const unlisted = computed(() => (props.view.merged_count ?? 0) - listed.value.length)
const undoing = ref('')

function noteOf({ number, grid, address, reported_at: at, master_id: master }: MergedReport): string {
  const through = listed.value.find(each => each.case_id === master)
  const parts = [number, props.names.place(grid, at), address, moment(at), through && t.through(through.number)]
  return parts.filter(Boolean).join(' · ')
}
</script>

<template>
  <section>
    <h2>{{ t.reports(view.merged_count!) }}</h2>
    <ul v-if="listed.length">
      <li v-for="each in listed" :key="each.case_id">
        <div>
          <p v-if="may('department')">{{ caseTitle(each.excerpt, each.category) }}</p>
          <a v-else :href="`/cases/${each.case_id}`">{{ caseTitle(each.excerpt, each.category) }}</a>
          <p class="soft">{{ noteOf(each) }}</p>
        </div>
        <Unmerge v-if="undoing === each.case_id" :of="each.case_id" class="undo" @close="undoing = ''" />
        <button v-else-if="may('dispatcher')" type="button" class="button plain unprinted" @click="undoing = each.case_id">{{ t.takeOut }}</button>
      </li>
    </ul>
    <p v-if="unlisted" class="soft">{{ t.unlisted(unlisted) }}</p>
  </section>
</template>

<style scoped>
li {
  display: grid;
  align-items: center;
  gap: var(--gap-2);
  grid-template-columns: minmax(0, 1fr) auto;
  padding: var(--gap-2) 0;
  border-bottom: 1px solid var(--line);
  overflow-wrap: anywhere;
}
.undo {
  grid-column: 1 / -1;
}
</style>
