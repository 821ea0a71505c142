<script setup lang="ts">
import { computed } from 'vue'
import { communities, departments, streets } from '../../district/names'
import CategoryField from '../../pickers/CategoryField.vue'
import FindField from '../../pickers/FindField.vue'
import { toDepartmentItems } from '../../pickers/items'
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

const dropdowns = computed(() => {
  const { street, community, grid } = filters.value
  const grids = places.value.filter(place => place.code === grid || (place.parent === community && isOffered(place)))
  const streetCommunities = communities.value.filter(item => !street || item.street === street)
  const all: { name: keyof TableFilters; label: string; options: Options<string> }[] = [
    { name: 'state', label: t.columns.step, options: props.atTriage ? [] : words.states },
    { name: 'due', label: t.columns.due, options: props.atTriage ? [] : t.due },
    { name: 'street', label: t.street, options: streets.value.map(name => ({ value: name, label: name })) },
    { name: 'community', label: t.columns.community, options: toOptions(streetCommunities) },
    { name: 'grid', label: t.columns.grid, options: community || grid ? toOptions(grids) : [] },
  ]
  return all.filter(({ options }) => Object.keys(options).length)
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

/** The `until` filter is exclusive, while its field shows the last included day. */
const lastDay = computed(() => (Date.parse(filters.value.until ?? '') ? addDays(filters.value.until!, -1) : ''))

function setDay(name: 'since' | 'until', event: Event) {
  const day = (event.target as HTMLInputElement).value
  const isYearIncomplete = day && !/^2\d{3}-/.test(day)
  if (!isYearIncomplete) setFilter(name, day && name === 'until' ? addDays(day, 1) : day)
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
      v-for="{ name, label, options } in dropdowns"
      :id="`filter-${name}`"
      :key="name"
      :model-value="filters[name] ?? ''"
      :label="label"
      :options="options"
      @update:model-value="setFilter(name, $event)"
    >
      <option value="">{{ t.any }}</option>
    </SelectField>
    <FormField id="filter-since" v-slot="{ control }" :label="filters.work ? t.firstDay : t.since">
      <input v-bind="control" class="input" type="date" :value="filters.since" @change="setDay('since', $event)" />
    </FormField>
    <FormField id="filter-until" v-slot="{ control }" :label="filters.work ? t.lastDay : t.until">
      <input v-bind="control" class="input" type="date" :value="lastDay" @change="setDay('until', $event)" />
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
