<script setup lang="ts">
import { computed } from 'vue'
import { CHOICE_FIELDS } from '../../care/facts/facts'
import { t as facts } from '../../care/facts/words'
import CheckboxField from '../../forms/CheckboxField.vue'
import ChoiceField from '../../forms/ChoiceField.vue'
import SelectField from '../../forms/SelectField.vue'
import TextField from '../../forms/TextField.vue'
import { isOffered, places } from '../../session/session'
import { nameOf } from '../../words/words'
import type { FilterValues } from './filter'
import { t } from './words'

/** The fields of a filter for residents. The places on offer lie `within` a community or some grids. */
const props = defineProps<{ within: string[] }>()
const filter = defineModel<FilterValues>({ required: true })

const offered = (tier: string) => places.value.filter(place => place.tier === tier && isOffered(place))
const grids = computed(() =>
  offered('grid')
    .filter(grid => props.within.includes(grid.code) || props.within.includes(grid.parent ?? ''))
    .map(grid => ({ grid, buildings: offered('building').filter(({ parent }) => parent === grid.code) })),
)
</script>

<template>
  <div class="people-filter">
    <SelectField v-if="grids.length" v-model="filter.place" class="long" :label="t.place">
      <option value="">{{ t.all }}</option>
      <optgroup v-for="{ grid, buildings } in grids" :key="grid.code" :label="nameOf(grid)">
        <option v-for="place in [grid, ...buildings]" :key="place.code" :value="place.code">{{ nameOf(place) }}</option>
      </optgroup>
    </SelectField>
    <TextField v-model="filter.min_age" :label="t.minAge" type="number" min="0" max="150" />
    <TextField v-model="filter.max_age" :label="t.maxAge" type="number" min="0" max="150" />
    <TextField v-model="filter.age_on" class="long" :label="t.ageOn" type="date" />
    <SelectField
      v-for="field in CHOICE_FIELDS"
      :key="field"
      v-model="filter[field]"
      :label="facts.fields[field]"
      :options="facts.options[field]"
    >
      <option value="">{{ t.all }}</option>
    </SelectField>
    <ChoiceField v-model="filter.needs" class="full-row" :label="facts.careNeeds" :options="facts.needs" />
    <CheckboxField v-if="filter.needs.length > 1" v-model="filter.any_need" class="full-row" :label="t.anyNeed" />
  </div>
</template>

<style scoped>
.people-filter {
  display: flex;
  flex-wrap: wrap;
  gap: var(--gap-3);
  align-items: flex-end;
}
.people-filter > * {
  flex: 1 1 5.5rem;
  min-width: 0;
  margin: 0;
  grid-template-columns: minmax(0, 1fr);
}
.people-filter > .long {
  flex-basis: 11rem;
}
.people-filter > .full-row {
  flex-basis: 100%;
}
</style>
