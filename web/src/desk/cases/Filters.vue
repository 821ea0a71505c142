<script setup lang="ts">
import { computed } from 'vue'
import { useQuery } from '../../api/query'
import type { PlaceView } from '../../api/types'
import { communities, departments, findStreet, streets } from '../../district/names'
import CategoryField from '../../pickers/CategoryField.vue'
import FindField from '../../pickers/FindField.vue'
import { toDepartmentItems } from '../../pickers/items'
import PlaceOptions from '../../pickers/PlaceOptions.vue'
import type { Options } from '../../forms/field'
import FormField from '../../forms/FormField.vue'
import SelectField from '../../forms/SelectField.vue'
import { categories, isOffered, places } from '../../session/session'
import { addDays } from '../../time/calendar'
import { words } from '../../words/words'
import type { PartialFilters, TableFilters } from './address'
import { mergeFilters, toOptions } from './filterState'
import { t } from './words'

/** The table's filter fields. Triage omits state, deadline and department, which say nothing about new reports. */
const props = defineProps<{ atTriage?: boolean }>()
const filters = defineModel<TableFilters>({ required: true })

type DayFilter = 'since' | 'until' | 'received_since' | 'received_until'
const labels = props.atTriage ? undefined : useQuery(() => '/cases/table/ticket-labels').data
/** A saved view may have a label that is no longer offered. */
const toLabelOptions = (offered: string[] = [], chosen = '') =>
  [...new Set([...offered, chosen])].filter(Boolean).map(label => ({ value: label, label }))

const dropdowns = computed(() => {
  const { community, grid } = filters.value
  const street = findStreet(filters.value.street)?.code
  const grids = places.value.filter(place => place.code === grid || (place.parent === community && isOffered(place)))
  const streetCommunities = communities.value.filter(item => !street || item.parent === street)
  // A saved filter may have the street's name in place of its code.
  const streetOptions = toOptions(streets.value).map(each =>
    each.value === street ? { ...each, value: filters.value.street! } : each,
  )
  const all: { name: keyof TableFilters; label: string; options?: Options<string>; places?: PlaceView[] }[] = [
    { name: 'state', label: t.columns.step, options: props.atTriage ? [] : words.states },
    { name: 'due', label: t.columns.due, options: props.atTriage ? [] : t.due },
    { name: 'street', label: t.street, options: streetOptions },
    { name: 'community', label: t.columns.community, places: streetCommunities },
    { name: 'grid', label: t.columns.grid, options: community || grid ? toOptions(grids) : [] },
    { name: 'source', label: t.source, options: toLabelOptions(labels?.value?.sources, filters.value.source) },
    {
      name: 'ticket_kind',
      label: t.ticketKind,
      options: toLabelOptions(labels?.value?.kinds, filters.value.ticket_kind),
    },
  ]
  return all.filter(each => Object.keys(each.places ?? each.options!).length)
})
/** Ended categories are offered too, because old cases have them. */
const usedCategories = computed(() => categories.value.filter(({ department }) => department))

/** Changing a place clears the smaller places within it. */
const DEPENDENT_FILTERS: Record<string, PartialFilters> = {
  street: { community: '', grid: '' },
  community: { grid: '' },
}

function setFilter(name: keyof TableFilters, value: unknown) {
  filters.value = mergeFilters(filters.value, { ...DEPENDENT_FILTERS[name], [name]: value })
}

const days = computed(() => {
  const { work, received_since: since, received_until: until } = filters.value
  const all: [name: DayFilter, label: string][] = [
    ['since', work ? t.firstDay : t.since],
    ['until', work ? t.lastDay : t.until],
    ['received_since', t.receivedSince],
    ['received_until', t.receivedUntil],
  ]
  return labels?.value?.has_tickets || since || until ? all : all.slice(0, 2)
})

/** An `until` filter is exclusive, while its field shows the last included day. */
const shiftIfUntil = (name: DayFilter, day: string | undefined, by: number) =>
  name.endsWith('until') && Date.parse(day ?? '') ? addDays(day!, by) : day

function setDay(name: DayFilter, event: Event) {
  const day = (event.target as HTMLInputElement).value
  const isYearIncomplete = day && !/^2\d{3}-/.test(day)
  if (!isYearIncomplete) setFilter(name, shiftIfUntil(name, day, 1))
}
</script>

<template>
  <div class="filters">
    <CategoryField
      id="filter-category"
      :model-value="filters.category ?? ''"
      :label="t.columns.category"
      :options="usedCategories"
      with-groups
      :none="t.any"
      @update:model-value="setFilter('category', $event)"
    />
    <FindField
      v-if="!atTriage"
      id="filter-lead"
      :model-value="filters.lead ?? ''"
      :label="t.columns.department"
      :items="toDepartmentItems(departments)"
      :none="t.any"
      @update:model-value="setFilter('lead', $event)"
    />
    <SelectField
      v-for="{ name, label, options, places: listed } in dropdowns"
      :id="`filter-${name}`"
      :key="name"
      :model-value="filters[name] ?? ''"
      :label="label"
      :options="options"
      @update:model-value="setFilter(name, $event)"
    >
      <option value="">{{ t.any }}</option>
      <PlaceOptions :places="listed" />
    </SelectField>
    <FormField v-for="[name, label] in days" :id="`filter-${name}`" :key="name" v-slot="{ control }" :label="label">
      <input
        v-bind="control"
        class="input"
        type="date"
        :value="shiftIfUntil(name, filters[name], -1)"
        @change="setDay(name, $event)"
      />
    </FormField>
  </div>
</template>

<style scoped>
.filters {
  display: grid;
  gap: var(--gap-2);
  grid-template-columns: repeat(auto-fit, minmax(min(9rem, 100%), 1fr));
}
.field {
  gap: 0;
  grid-template-columns: minmax(0, 1fr);
}
.filters :deep(.field > label) {
  color: var(--ink-soft);
  font-size: var(--size-s);
  font-weight: 400;
}
</style>
