<script setup lang="ts">
import { ChevronsDown, Phone, ShieldCheck, Table2 } from '@lucide/vue'
import { computed, defineAsyncComponent, nextTick, ref, shallowRef, watch, watchEffect } from 'vue'
import { useQuery } from '../../api/query'
import { url } from '../../api/routes'
import { communities, readNames } from '../../district/names'
import { foldWidth } from '../../lib/folding'
import PlaceOptions from '../../pickers/PlaceOptions.vue'
import { navigate } from '../../router/router'
import { hasRole, isOffered } from '../../session/session'
import ItemRow from '../../ui/ItemRow.vue'
import KeyCap from '../../ui/KeyCap.vue'
import Tag from '../../ui/Tag.vue'
import { caseTableUrl } from '../cases/address'
import { showCasesWith } from '../cases/filterState'
import Highlighted from '../../ui/Highlighted.vue'
import { listTabs } from '../desks'
import { maySearchPeople, mustChooseCommunity } from './box/words'
import { isSearchOpen, RESULTS_ID, searchCommunity, searchText } from './opening'
import { useResults } from './results'
import { caseRow, listGroups, type Detail, type Row } from './rows'
import SearchNotes from './SearchNotes.vue'
import SearchTips from './SearchTips.vue'
import { t } from './words'

// What the search finds, below its field. The focus stays in the field, which passes its keys on.

/** The id of the selected row, or empty. */
const activeId = defineModel<string>('activeId', { required: true })
/** Enter was pressed, and opens the selected row once the results are those of the typed text. */
const isEnterPending = defineModel<boolean>('isEnterPending', { required: true })
const emit = defineEmits<{ refocus: [] }>()

interface Section {
  key: string
  name?: string
  count?: string
  rows: Row[]
}

const ResultDetail = defineAsyncComponent(() => import('./ResultDetail.vue'))
const LATEST_COUNT = 20
const { text, answer, isCurrent, search, flush, expand } = useResults()
const results = computed(() => answer.value?.results)
const choosesCommunity = mustChooseCommunity()
if (choosesCommunity) void readNames()
const latestCalls = hasRole('hotline') ? useQuery(() => url('/cases', { limit: LATEST_COUNT })).data : undefined

const groups = computed(() => (results.value ? listGroups(results.value, answer.value!.text) : []))
const total = computed(() => groups.value.reduce((sum, { rows }) => sum + rows.length, 0))

/** The rows after the results, which say where else to look. */
function listFurtherRows(): Row[] {
  if (!results.value) return []
  const [typed, isPersonal] = [answer.value!.text, results.value.is_personal]
  if (!listTabs('cases').some(({ name }) => name === 'cases'))
    return [{ key: 'centre', icon: Phone, title: t.withoutNumber, detail: { kind: 'centre' } }]
  // The table has no names or phones to search, so it would find no more than this.
  if (isPersonal && !results.value.cases.length)
    return [
      { key: 'open', icon: Table2, title: t.openCases, facts: [t.openCasesHow], to: caseTableUrl({ open: true }) },
    ]
  if (!/[\p{L}\p{N}]{2}/u.test(typed)) return []
  const action = () => {
    isSearchOpen.value = false
    showCasesWith({ q: typed, ...(isPersonal && { without_private: true }) })
  }
  return [{ key: 'table', icon: Table2, title: t.allCases(typed), facts: [t.allCasesHow], action }]
}

const sections = computed(() => {
  const calls = searchText.value.trim() ? undefined : latestCalls?.value
  const found = groups.value.map(({ name, rows }): Section => {
    const hasMore = results.value!.more.includes(name)
    const canExpand = hasMore && !answer.value!.expanded.includes(name)
    const more = { key: 'more', icon: ChevronsDown, title: t.more, action: () => void expand(name) }
    const count = hasMore ? t.over(rows.length) : String(rows.length)
    return { key: name, name: t.groups[name], count, rows: canExpand ? [...rows, more] : rows }
  })
  const all: Section[] = [
    { key: 'latest', name: t.latestCalls, rows: calls?.items.map(each => caseRow(each, calls.names ?? {})) ?? [] },
    ...found,
    { key: 'further', rows: listFurtherRows() },
  ]
  return all.filter(({ rows }) => rows.length)
})
const options = computed(() => sections.value.flatMap(({ rows }) => rows))
const optionId = (row: Row): string => `${RESULTS_ID}-${options.value.indexOf(row)}`
const typedWords = computed(
  () =>
    foldWidth(answer.value?.text ?? '')
      .toLowerCase()
      .match(/[^\s,、。]+/g) ?? [],
)

const position = ref(0)
const active = computed(() => options.value[Math.min(position.value, options.value.length - 1)])
const detail = shallowRef<Detail | null>(null)
watch([searchText, searchCommunity], () => (detail.value = null))
watch(
  () => answer.value?.key,
  () => select(0),
)
watchEffect(() => (activeId.value = active.value && !detail.value ? optionId(active.value) : ''))

function select(index: number) {
  position.value = index
  void nextTick(() => document.getElementById(`${RESULTS_ID}-${index}`)?.scrollIntoView({ block: 'nearest' }))
}

function move(by: number) {
  const count = options.value.length
  if (count && !detail.value) select((options.value.indexOf(active.value!) + by + count) % count)
}

function choose(row: Row) {
  emit('refocus')
  if (row.detail) detail.value = row.detail
  else if (row.action) row.action()
  else if (row.to) {
    isSearchOpen.value = false
    navigate(row.to)
  }
}

/** A click with a modifier is left to the browser, which opens the link in a tab. */
function onClick(event: MouseEvent, row: Row) {
  if (row.to && (event.ctrlKey || event.metaKey || event.shiftKey)) return
  event.preventDefault()
  event.stopPropagation()
  position.value = options.value.indexOf(row)
  choose(row)
}

let hasWaited = false
watch(
  [isEnterPending, isCurrent],
  () => {
    if (!isEnterPending.value) return void (hasWaited = false)
    if (!isCurrent.value) {
      hasWaited = true
      return flush()
    }
    isEnterPending.value = false
    // Enter was pressed before the results appeared. Do not open a row if the best result may be missing.
    const isUnexpected = hasWaited && (!total.value || results.value?.missing.length)
    if (active.value && !detail.value && !isUnexpected) choose(active.value)
  },
  { immediate: true, flush: 'post' },
)

/** Leave a detail for the results, and return whether one was shown. */
function back(): boolean {
  if (!detail.value) return false
  detail.value = null
  emit('refocus')
  return true
}
defineExpose({ move, back })
</script>

<template>
  <div class="scope">
    <span class="soft" role="status">{{ !isCurrent ? t.searching : results ? t.count(total) : '' }}</span>
    <select
      v-if="choosesCommunity"
      v-model="searchCommunity"
      class="input"
      :aria-label="t.community"
      @change="emit('refocus')"
    >
      <option value="">{{ t.chooseCommunity }}</option>
      <PlaceOptions :places="communities.filter(place => isOffered(place))" />
    </select>
  </div>
  <div class="body">
    <ResultDetail v-if="detail" :detail="detail" @back="back" @changed="search" />
    <SearchTips v-else-if="!searchText.trim()" />
    <p v-else-if="!text" class="note soft">{{ t.tooShort }}</p>
    <SearchNotes
      v-else-if="answer"
      class="note"
      :answer="answer"
      :total="total"
      :needs-community="choosesCommunity && !searchCommunity"
      @retry="search"
    />
    <div
      v-show="options.length && !detail"
      :id="RESULTS_ID"
      role="listbox"
      :aria-label="t.results"
      :aria-busy="!isCurrent"
    >
      <div v-for="section in sections" :key="section.key" role="group" :aria-label="section.name" :class="section.key">
        <p v-if="section.name" class="group" aria-hidden="true">
          <b>{{ section.name }}</b>
          {{ section.count }}
        </p>
        <ItemRow
          v-for="row in section.rows"
          :id="optionId(row)"
          :key="row.key"
          role="option"
          tabindex="-1"
          :class="{ slim: !row.facts }"
          :aria-selected="row === active"
          :is-current="row === active"
          :icon="row.icon"
          :facts="row.facts ?? []"
          :to="row.to"
          @click="onClick($event, row)"
        >
          <template #title>
            <Highlighted :text="row.title" :words="row.action ? [] : [...typedWords, ...(row.matches ?? [])]" />
          </template>
          <Tag v-if="row.tag" :tone="row.tag.tone">{{ row.tag.text }}</Tag>
        </ItemRow>
      </div>
    </div>
  </div>
  <div class="foot soft">
    <span class="keys">
      <KeyCap of="arrowup+arrowdown" />
      <span>{{ t.choose }}</span>
      <KeyCap of="enter" />
      <span>{{ t.open }}</span>
      <KeyCap of="escape" />
    </span>
    <button type="button" @click="isSearchOpen = false">{{ t.close }}</button>
    <span v-if="maySearchPeople()" class="logged">
      <ShieldCheck />
      {{ t.isLogged }}
    </span>
  </div>
</template>

<style scoped>
.scope,
.foot,
.keys,
.logged {
  display: flex;
  align-items: center;
  gap: 0.375rem;
}
.scope {
  gap: var(--gap-3);
  padding: 0 1.25rem 0 var(--gap-2);
  white-space: nowrap;
}
select {
  max-width: min(11rem, 30vw);
}
.body {
  position: relative;
  max-height: calc(100vh - var(--above) - 8rem);
  padding: var(--gap-2);
  overflow: auto;
  border-top: 1px solid var(--line);
  grid-column: 1 / -1;
  overscroll-behavior: contain;
}
.note {
  padding: var(--gap-2) var(--gap-3);
}
.group {
  padding: var(--gap-2) var(--gap-3) var(--gap-1);
  color: var(--ink-soft);
  font-size: var(--size-s);
}
.group b {
  margin-right: var(--gap-1);
  font-weight: 600;
}
[role='option'] {
  min-height: 3.25rem;
  scroll-margin: 2.5rem 0 0.5rem;
}
[role='option'].slim {
  min-height: 2.5rem;
}
[role='group'] + .further {
  margin-top: var(--gap-2);
  padding-top: var(--gap-2);
  border-top: 1px solid var(--hair);
}
.foot {
  min-height: 2.75rem;
  padding: 0 1.25rem;
  border-top: 1px solid var(--line);
  background: var(--ground);
  grid-column: 1 / -1;
}
.keys span {
  margin-right: 0.625rem;
}
.foot button {
  min-height: var(--touch);
  padding: 0;
  border: 0;
  background: none;
  color: inherit;
  cursor: pointer;
}
.logged {
  margin-left: auto;
}
@media (max-width: 59.99rem) {
  .keys {
    display: none;
  }
}
</style>
