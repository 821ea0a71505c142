<script setup lang="ts">
import { computed, defineAsyncComponent, ref, shallowReactive, shallowRef, watch } from 'vue'
import { api } from '../../api/client'
import type { Body } from '../../api/routes'
import type { TableRow } from '../../api/types'
import PendingErasures from '../../case/erasure/PendingErasures.vue'
import { readNames } from '../../district/names'
import { hasRole } from '../../session/session'
import KeyCap from '../../ui/KeyCap.vue'
import { useKeys } from '../../ui/keys'
import PageLayout from '../../ui/layout/PageLayout.vue'
import Listing from '../../ui/Listing.vue'
import Frame from '../Frame.vue'
import BulkActions from './BulkActions.vue'
import Export from './Export.vue'
import FilterChips from './FilterChips.vue'
import Filters from './Filters.vue'
import { toRequestBody, readByPost, useFilters } from './filterState'
import Rows from './Rows.vue'
import SavedViews from './SavedViews.vue'
import { useSelection } from './selection'
import { t } from './words'

// 案件: one table of every case that somebody may see.

const HistoricalResults = defineAsyncComponent(() => import('../tickets/HistoricalResults.vue'))
const DecidedWork = defineAsyncComponent(() => import('./DecidedWork.vue'))

const PAGE_SIZE = 50
void readNames()
const filters = useFilters()
// Kept in the history entry, so that going back from a case restores the page.
const offset = ref(Number((history.state as { offset?: number } | null)?.offset) || 0)
watch(offset, current => history.replaceState({ ...history.state, offset: current }, ''))
const pageQuery = readByPost(
  (): Body<'/cases/table'> => ({
    ...toRequestBody(filters.value),
    offset: offset.value,
    limit: PAGE_SIZE,
    related: true,
  }),
  body => api.post('/cases/table', body),
)
const page = pageQuery.data
const rows = computed(() => page.value?.items ?? [])
const rowCount = computed(() => (page.value?.total ?? 0) + (page.value?.related ?? 0))
const summary = computed(() => {
  if (!page.value || !pageQuery.isCurrent.value) return ''
  const { total, open, late, related } = page.value
  return related && !total ? t.noExactMatch : t.totals(total, open, late)
})

// Select-all and ranges skip the cases that are only related to the search.
const selection = useSelection(() => rows.value.filter(row => !row.related).map(row => row.case_id))
/** The rows of this page, and those that were selected on others. */
const rowsById = shallowReactive(new Map<string, TableRow>())
const selected = computed(() => [...selection.ids].flatMap(id => rowsById.get(id) ?? []))
const errorsByCase = shallowRef(new Map<string, string>())
const notice = ref('')

watch(page, current => {
  for (const id of rowsById.keys()) if (!selection.ids.has(id)) rowsById.delete(id)
  rows.value.forEach(row => rowsById.set(row.case_id, row))
  // The last page can empty while it is open.
  if (current && !current.items.length && offset.value)
    offset.value = Math.max(0, Math.ceil(rowCount.value / PAGE_SIZE) - 1) * PAGE_SIZE
})
watch(
  filters,
  () => {
    offset.value = 0
    notice.value = ''
    selection.ids.clear()
  },
  { flush: 'sync' },
)

/** Show the result of a bulk action. Only the cases that failed stay selected. */
function onBulkDone(errors: Map<string, string>, message: string) {
  errorsByCase.value = errors
  notice.value = message
  for (const id of [...selection.ids]) if (!errors.has(id)) selection.ids.delete(id)
  void pageQuery.refresh()
}

const top = ref<HTMLElement>()
const rowLinks = () => [...document.querySelectorAll<HTMLElement>('.results .matter > a')]
const focusedIndex = () => rowLinks().findIndex(link => link.closest('tr')!.contains(document.activeElement))
const moveFocus = (by: number) => rowLinks()[Math.max(0, focusedIndex() + by)]?.focus()
function turnPage(by: number) {
  const nextOffset = offset.value + by * PAGE_SIZE
  if (nextOffset < 0 || nextOffset >= rowCount.value) return
  offset.value = nextOffset
  top.value?.scrollIntoView({ block: 'nearest' })
}

useKeys([
  { keys: ['j', 'arrowdown'], name: () => t.next, handler: () => moveFocus(1) },
  { keys: ['k', 'arrowup'], name: () => t.previous, handler: () => moveFocus(-1) },
  { keys: ['enter', 'o'], name: () => t.openCase, handler: () => rowLinks()[focusedIndex()]?.click() },
  { keys: ['x'], name: () => t.select, handler: () => selection.toggle(rows.value[focusedIndex()]?.case_id) },
  {
    keys: ['v'],
    name: () => t.selectRange,
    handler: () => selection.toggle(rows.value[focusedIndex()]?.case_id, /* asRange */ true),
  },
  { keys: ['*'], name: () => t.selectPage, handler: () => pageQuery.isCurrent.value && selection.toggleAll() },
  { keys: ['escape'], name: () => t.clear, handler: () => selection.ids.clear() },
  { keys: ['n'], name: () => t.nextPage, handler: () => turnPage(1) },
  { keys: ['p'], name: () => t.previousPage, handler: () => turnPage(-1) },
])
</script>

<template>
  <Frame :title="t.title">
    <PageLayout>
      <PendingErasures v-if="hasRole('dispatcher') || hasRole('inspector')" />
      <div ref="top" class="controls">
        <SavedViews v-model="filters" />
        <Filters v-model="filters" />
        <FilterChips v-model="filters" />
      </div>
      <div class="controls">
        <div class="wrap actions">
          <strong role="status">{{ summary }}</strong>
          <span v-if="page?.related && pageQuery.isCurrent.value" class="soft">{{ t.related(page.related) }}</span>
          <button v-if="selected.length" type="button" class="button plain" @click="selection.ids.clear()">
            {{ t.selected(selected.length) }} · {{ t.clear }}
            <KeyCap of="escape" />
          </button>
          <BulkActions :rows="selected" @done="onBulkDone" />
          <span role="status">{{ notice }}</span>
          <Export :filters="filters" :selected="selected.map(row => row.case_id)" />
        </div>
        <Listing
          :query="pageQuery"
          :empty="!rows.length"
          :empty-text="filters.handed_over ? t.noneHandedOver : t.nothing"
        >
          <Rows
            v-if="rows.length"
            v-model="filters"
            :rows="rows"
            :selection="selection"
            :errors="errorsByCase"
            :aria-busy="!pageQuery.isCurrent.value"
          />
        </Listing>
        <nav v-if="rowCount > PAGE_SIZE" class="wrap pages" :aria-label="t.pages">
          <button type="button" class="button" :disabled="!offset" @click="turnPage(-1)">
            {{ t.previousPage }}
            <KeyCap of="p" />
          </button>
          <span>{{ t.pageOf(offset / PAGE_SIZE + 1, Math.ceil(rowCount / PAGE_SIZE)) }}</span>
          <button type="button" class="button" :disabled="offset + PAGE_SIZE >= rowCount" @click="turnPage(1)">
            {{ t.nextPage }}
            <KeyCap of="n" />
          </button>
        </nav>
      </div>
      <DecidedWork :search="filters.q ?? ''" />
      <HistoricalResults :search="filters.q ?? ''" :without-private="filters.without_private" />
    </PageLayout>
  </Frame>
</template>

<style scoped>
.controls {
  display: grid;
  gap: var(--gap-3);
  grid-template-columns: minmax(0, 1fr);
}
.actions {
  position: sticky;
  top: calc(-1 * var(--pad));
  z-index: 1;
  padding: var(--gap-2) 0;
  background: var(--paper);
}
.pages {
  justify-content: center;
}
</style>
