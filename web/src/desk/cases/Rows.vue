<script setup lang="ts">
import type { TableRow } from '../../api/types'
import { describeDue } from '../../case/queue/due'
import { liveCertainty } from '../../danger/state'
import { caseTitle } from '../../district/caseTitle'
import { categoryLabel, nameOfCode } from '../../district/names'
import { placeLabel } from '../../district/placeLabel'
import RegisterLink from '../../district/RegisterLink.vue'
import { areaOfCase } from '../../incident/caseArea'
import { account, hasRole } from '../../session/session'
import { caseStateLabel } from '../../steps/caseState'
import { formatDateTime } from '../../time/format'
import DangerLabel from '../../ui/danger/DangerLabel.vue'
import Tag from '../../ui/Tag.vue'
import type { TableFilters } from './address'
import { hasEnded, mergeFilters } from './filterState'
import Highlighted from '../../ui/Highlighted.vue'
import type { Selection } from './selection'
import { caseTone } from './tone'
import { t } from './words'

/** One page of the table. A column's heading sorts by it; a click with Shift selects a range. */
defineProps<{ rows: TableRow[]; selection: Selection; errors: ReadonlyMap<string, string> }>()
const filters = defineModel<TableFilters>({ required: true })

const SORTABLE_COLUMNS = ['due', 'step', 'department', 'category', 'place', 'reported'] as const
type Column = (typeof SORTABLE_COLUMNS)[number]

function sortDirection(column: Column): 'ascending' | 'descending' | undefined {
  // Unless a sort is chosen, the newest reports come first.
  const { sort = 'reported', descending = !filters.value.sort } = filters.value
  if (column !== sort) return undefined
  return descending ? 'descending' : 'ascending'
}
/** Sort ascending, or descending if the column is already ascending. */
const sortBy = (sort: Column) =>
  (filters.value = mergeFilters(filters.value, { sort, descending: sortDirection(sort) === 'ascending' || undefined }))
const ARROWS = { ascending: '↑', descending: '↓' }
const sortArrow = (column: Column): string => {
  const direction = sortDirection(column)
  return direction ? ARROWS[direction] : ''
}
/**
 * Return a row's link: the work order if the user's department handles it, otherwise the case. A department lists only
 * its own cases, but a street office also lists those that others lead.
 */
function rowUrl({ case_id: id, order_id: order, lead }: TableRow): string {
  const isOwn = account.value?.street ? lead === account.value.department : hasRole('department')
  return isOwn && order ? `/orders/${order}` : `/cases/${id}`
}

function subtitle({ number, confidential, counts }: TableRow): string {
  return [number, confidential && t.confidential, counts && t.counts, counts === false && t.countsNot]
    .filter(Boolean)
    .join(' · ')
}
</script>

<template>
  <div class="scrolled">
    <table class="table results">
      <thead>
        <tr>
          <th scope="col">
            <label>
              <input
                type="checkbox"
                :checked="!rows[0]?.related && rows.every(row => row.related || selection.ids.has(row.case_id))"
                :disabled="!!rows[0]?.related"
                @change="selection.toggleAll()"
              />
              <span class="unseen">{{ t.selectPage }}</span>
            </label>
          </th>
          <th scope="col" class="matter">{{ t.columns.text }}</th>
          <th v-for="column in SORTABLE_COLUMNS" :key="column" scope="col" :aria-sort="sortDirection(column)">
            <button type="button" @click="sortBy(column)">
              {{ t.columns[column] }}
              <span aria-hidden="true">{{ sortArrow(column) }}</span>
            </button>
          </th>
        </tr>
      </thead>
      <tbody>
        <tr
          v-for="row in rows"
          :key="row.case_id"
          :data-case="row.case_id"
          :class="{ selected: selection.ids.has(row.case_id) }"
        >
          <td>
            <label>
              <input
                type="checkbox"
                :checked="selection.ids.has(row.case_id)"
                :aria-label="`${t.select} ${row.number}`"
                @click="selection.toggle(row.case_id, $event.shiftKey)"
              />
            </label>
          </td>
          <td class="matter">
            <a :href="rowUrl(row)">
              <Tag v-if="row.related" class="related">{{ t.isRelated }}</Tag>
              <Highlighted :text="caseTitle(row.excerpt, row)" :words="row.matches ?? []" />
            </a>
            <small class="soft">
              {{ subtitle(row) }}
              <DangerLabel :certainty="liveCertainty(row)" />
            </small>
            <p v-if="errors.has(row.case_id)" class="late">{{ errors.get(row.case_id) }}</p>
          </td>
          <td
            :class="{ late: describeDue(row.due_at)?.isLate }"
            :title="row.due_at ? formatDateTime(row.due_at) : undefined"
          >
            {{ describeDue(row.due_at)?.text }}
          </td>
          <td class="state">
            <Tag :tone="caseTone(row)">{{ caseStateLabel(row) }}</Tag>
          </td>
          <td class="name">{{ nameOfCode(row.lead) }}</td>
          <td class="name">{{ categoryLabel(row) }}</td>
          <td class="name">
            {{ areaOfCase(row) ?? placeLabel(row.grid) }}
            <small v-if="hasEnded(row.community)" class="soft">{{ t.ended(nameOfCode(row.community)) }}</small>
            <small class="soft">
              <RegisterLink :household="row.household" :building="row.building?.code">{{ row.address }}</RegisterLink>
            </small>
          </td>
          <td>
            <time :datetime="row.reported_at">{{ formatDateTime(row.reported_at) }}</time>
          </td>
        </tr>
      </tbody>
    </table>
  </div>
</template>

<style scoped>
.scrolled {
  position: relative;
  overflow-x: auto;
}
th,
td {
  padding: var(--gap-1) var(--gap-2);
  vertical-align: middle;
  white-space: nowrap;
}
th button {
  min-height: 2rem;
  padding: 0;
  border: 0;
  background: none;
  color: inherit;
  cursor: pointer;
}
th[aria-sort] {
  color: var(--ink);
  font-weight: 600;
}
label {
  display: flex;
  padding: var(--gap-1);
}
input {
  width: 1.125rem;
  height: 1.125rem;
  margin: 0;
}
.matter {
  width: 40%;
  min-width: 16rem;
  max-width: 0;
}
.state:lang(en) {
  min-width: 10rem;
  white-space: normal;
}
.name {
  max-width: 12rem;
}
.name,
a,
small {
  overflow: hidden;
  text-overflow: ellipsis;
}
a,
small {
  display: block;
}
.matter > a {
  min-height: 1.5rem;
  color: inherit;
  text-decoration: none;
}
.matter > a:hover {
  text-decoration: underline;
}
.related {
  margin-right: var(--gap-2);
}
.late {
  color: var(--seal);
}
p {
  white-space: normal;
}
tbody tr:focus-within {
  background: var(--ground);
}
tbody tr.selected {
  background: var(--river-pale);
}
</style>
