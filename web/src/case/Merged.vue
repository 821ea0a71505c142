<script setup lang="ts">
import SearchField from '../ui/SearchField.vue'
import { computed, defineAsyncComponent, ref, watch } from 'vue'
import type { CaseView, EvidenceFile, MergedReport } from '../api/types'
import { caseTitle } from '../district/title'
import { hasRole } from '../session/session'
import { formatDateTime } from '../time/format'
import { findMerged, isUnlike } from './centre/merged'
import { t } from './centre/words'
import type { Names } from './names'
import Pictures from './Pictures.vue'

/** 并案: the reports that were merged into a case, or into one of those. A department reads them here alone. */
const props = defineProps<{ view: CaseView; files: EvidenceFile[]; names: Names }>()
const Unmerge = defineAsyncComponent(() => import('./centre/Unmerge.vue'))
const UnmergeSeveral = defineAsyncComponent(() => import('./centre/UnmergeSeveral.vue'))

const listed = computed(() => props.view.merged ?? [])
const unlisted = computed(() => (props.view.merged_count ?? 0) - listed.value.length)
const undoing = ref('')

/** A longer list is folded, and can be searched. */
const FEW = 5
const isLong = computed(() => listed.value.length > FEW)
const isOpen = ref(false)
const wanted = ref('')
/** Keys the search field, which reads its model only when it is mounted. */
const searchResets = ref(0)
const shown = computed(() => {
  if (!isLong.value) return listed.value
  return isOpen.value ? findMerged(props.view, wanted.value, noteOf) : []
})
// The report that was searched for has been taken out; an empty list would read as a failure.
watch(
  () => listed.value.length,
  (count, previousCount) => {
 if (count > previousCount || shown.value.length) return
 wanted.value = ''
 searchResets.value++
},
)

const canSelect = computed(() => hasRole('dispatcher') && listed.value.length > 1)
const ticked = ref<string[]>([])
const selected = computed(() => listed.value.filter(each => ticked.value.includes(each.case_id)))
const untick = (ids: string[]) => (ticked.value = ticked.value.filter(id => !ids.includes(id)))

function noteOf({ number, grid, address, reported_at: at, master_id: master }: MergedReport): string {
  const through = listed.value.find(each => each.case_id === master)
  const parts = [number, props.names.place(grid, at), address, formatDateTime(at), through && t.through(through.number)]
  return parts.filter(Boolean).join(' · ')
}
</script>

<template>
  <section>
    <h2>{{ t.reports(view.merged_count!) }}</h2>
    <template v-if="isLong">
      <button type="button" class="button plain unprinted" :aria-expanded="isOpen" @click="isOpen = !isOpen">{{ isOpen ? t.fold : t.unfold }}</button>
      <SearchField v-if="isOpen" :key="searchResets" v-model="wanted" class="unprinted" :label="t.find" is-local />
      <p v-if="isOpen && !shown.length" class="soft" role="status">{{ t.notFound }}</p>
    </template>
    <p v-if="canSelect && shown.length" class="unprinted">
      <button type="button" class="button plain" @click="ticked = shown.map(each => each.case_id)">{{ t.selectAll }}</button>
      <button v-if="selected.length" type="button" class="button plain" @click="ticked = []">{{ t.selectNone }}</button>
    </p>
    <ul v-if="shown.length">
      <li v-for="each in shown" :key="each.case_id">
        <input v-if="canSelect" v-model="ticked" class="unprinted" type="checkbox" :value="each.case_id" :aria-label="t.select(each.number)">
        <div class="report">
          <p v-if="hasRole('department')">{{ caseTitle(each.excerpt, each.category) }}</p>
          <a v-else :href="`/cases/${each.case_id}`">{{ caseTitle(each.excerpt, each.category) }}</a>
          <p class="soft">{{ noteOf(each) }} <b v-if="isUnlike(view, each)">{{ t.unlike }}</b></p>
        </div>
        <Unmerge v-if="undoing === each.case_id" :of="each.case_id" class="undo" @close="undoing = ''" />
        <button v-else-if="hasRole('dispatcher')" type="button" class="button plain unprinted" @click="undoing = each.case_id">{{ t.takeOut }}</button>
      </li>
    </ul>
    <Pictures v-if="!isLong || isOpen" :files="files" />
    <UnmergeSeveral v-if="selected.length" :of="view.case_id" :reports="selected" class="several unprinted" @done="untick" />
    <p v-if="unlisted" class="soft">{{ t.unlisted(unlisted) }}</p>
  </section>
</template>

<style scoped>
li {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: var(--gap-2);
  padding: var(--gap-2) 0;
  border-bottom: 1px solid var(--line);
  overflow-wrap: anywhere;
}
b {
  color: var(--lantern);
}
.undo {
  flex-basis: 100%;
}
.report {
  flex: 1;
}
.several {
  position: sticky;
  bottom: 0;
  padding: var(--gap-3);
  background: var(--paper);
}
</style>
