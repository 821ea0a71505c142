<script setup lang="ts">
import { computed } from 'vue'
import { communities, departments, streets } from '../../district/names'
import { categories, isOffered, places } from '../../session/session'
import { nameOf, words } from '../../words/words'
import type { GivenFilters, TableFilters } from './address'
import { mergeFilters, shifted } from './filterState'
import { t } from './words'

/** The filters of the table. At triage, no case has a step, a department or a due time of its own to choose by. */
const props = defineProps<{ atTriage?: boolean }>()
const filters = defineModel<TableFilters>({ required: true })

type Name = 'state' | 'due' | 'category' | 'lead' | 'street' | 'community' | 'grid'
const toOptions = (all: ({ code: string } & NonNullable<Parameters<typeof nameOf>[0]>)[]) =>
  all.map((each): [string, string] => [each.code, nameOf(each)])

const dropdowns = computed(() => {
  const { street, community, grid } = filters.value
  const grids = places.value.filter(each => each.code === grid || (each.parent === community && isOffered(each)))
  const all: [Name, string, [string, string][]][] = [
    ['state', t.columns.step, props.atTriage ? [] : Object.entries(words.states)],
    ['due', t.columns.due, props.atTriage ? [] : Object.entries(t.due)],
    ['lead', t.columns.department, props.atTriage ? [] : toOptions(departments.value)],
    ['category', t.columns.category, toOptions(categories.value.filter(({ parent }) => parent))],
    ['street', t.street, streets.value.map(each => [each, each])],
    ['community', t.columns.community, toOptions(communities.value.filter(each => !street || each.street === street))],
    ['grid', t.columns.grid, community || grid ? toOptions(grids) : []],
  ]
  return all.filter(([, , options]) => options.length)
})

/** A place that is chosen anew drops those inside the old one. */
const DEPENDENT_FILTERS: Partial<Record<Name, GivenFilters>> = { street: { community: '', grid: '' }, community: { grid: '' } }
const inputValue = (event: Event): string => (event.target as HTMLInputElement).value
const updateFilters = (changes: GivenFilters) => (filters.value = mergeFilters(filters.value, changes))
const choose = (name: Name, event: Event) => updateFilters({ ...DEPENDENT_FILTERS[name], [name]: inputValue(event) })
/** A year that is still being typed is no day yet. */
const isCompleteOrEmpty = (typed: string): boolean => !typed || /^2\d{3}-/.test(typed)
function setDay(name: 'since' | 'until', event: Event) {
  if (isCompleteOrEmpty(inputValue(event))) updateFilters({ [name]: shifted(inputValue(event), Number(name === 'until')) })
}
</script>

<template>
  <div class="filters">
    <div v-for="[name, label, options] in dropdowns" :key="name">
      <label :for="`filter-${name}`">{{ label }}</label>
      <select :id="`filter-${name}`" class="input" :value="filters[name] ?? ''" @change="choose(name, $event)">
        <option value="">{{ t.any }}</option>
        <option v-for="[value, text] in options" :key="value" :value="value">{{ text }}</option>
      </select>
    </div>
    <div><label for="filter-since">{{ filters.work ? t.firstDay : t.since }}</label><input id="filter-since" class="input" type="date" :value="filters.since" @change="setDay('since', $event)"></div>
    <div><label for="filter-until">{{ filters.work ? t.lastDay : t.until }}</label><input id="filter-until" class="input" type="date" :value="shifted(filters.until, -1)" @change="setDay('until', $event)"></div>
  </div>
</template>

<style scoped>
.filters {
  display: grid;
  gap: var(--gap-2);
  grid-template-columns: repeat(auto-fit, minmax(min(9rem, 100%), 1fr));
}
label {
  color: var(--ink-soft);
  font-size: var(--size-s);
}
.input {
  width: 100%;
  min-width: 0;
}
</style>
