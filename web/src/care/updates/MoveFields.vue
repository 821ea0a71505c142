<script setup lang="ts">
import { computed } from 'vue'
import type { GridResident } from '../../api/types'
import CheckboxField from '../../forms/CheckboxField.vue'
import ChoiceField from '../../forms/ChoiceField.vue'
import SelectField from '../../forms/SelectField.vue'
import HomeField from '../../place/HomeField.vue'
import { t as care } from '../words'
import { hasMovers, type UpdateValues } from './updates'
import { t } from './words'

/** Asks who moves, and where to. Everybody but the flat's buyers moves, unless they are deselected. */
const { residents } = defineProps<{ residents: GridResident[] }>()
const values = defineModel<UpdateValues>({ required: true })

const options = computed(() =>
  residents.map(({ person_id, name, age }) => ({ value: person_id, label: care.person(name, age) })),
)
const isBuyer = ({ name }: GridResident) =>
  values.value.kind === 'sale' && values.value.owners.some(owner => owner.name.trim() === name)
const members = computed({
  get: () => values.value.members ?? residents.filter(each => !isBuyer(each)).map(each => each.person_id),
  set: chosen => (values.value.members = chosen),
})
const destinations = computed(() => [
  { value: false, label: t.outOfDistrict },
  { value: true, label: t.inDistrict },
])
</script>

<template>
  <template v-if="hasMovers(values)">
    <ChoiceField
      v-if="options.length"
      v-model="members"
      name="members"
      :label="t.whoMoves"
      :hint="t.whoMovesHow"
      :options="options"
      list
    />
    <p v-else class="soft">{{ t.everybodyMoves }}</p>
  </template>
  <ChoiceField
    v-model="values.stays_in_district"
    name="stays_in_district"
    :label="t.destination"
    :hint="values.stays_in_district ? t.destinationHow : undefined"
    :options="destinations"
  />
  <template v-if="values.stays_in_district">
    <HomeField v-model="values.destination" name="destination" any-community />
    <CheckboxField v-if="hasMovers(values)" v-model="values.joins_household" :label="t.joins" :hint="t.joinsHow" />
    <SelectField
      v-else
      v-model="values.relation"
      :label="t.relation"
      :options="{ ...care.relations, other: t.otherRelation }"
    />
  </template>
</template>
