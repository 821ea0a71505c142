<script setup lang="ts">
import { computed } from 'vue'
import { UpdateDetailsGivenLimits as limits } from '../../api/lengths'
import ChoiceField from '../../forms/ChoiceField.vue'
import SelectField from '../../forms/SelectField.vue'
import TextField from '../../forms/TextField.vue'
import { localDay } from '../../time/calendar'
import { t as facts } from '../facts/words'
import { t as care } from '../words'
import MoveFields from './MoveFields.vue'
import OwnerFields from './OwnerFields.vue'
import { hasMovers, isArrival, isOfHousehold, isTransfer, useDoor, type UpdateValues } from './updates'
import { t as kindWords } from './kinds/words'
import { t } from './words'

/** The fields of an update. Without a network, a resident's name is typed instead of chosen. */
const { household } = defineProps<{ household: string; isKindFixed?: boolean }>()
const values = defineModel<UpdateValues>({ required: true })

const door = useDoor(() => household).data
const residents = computed(() => door.value?.items ?? [])
const options = computed(() =>
  residents.value.map(({ person_id, name, age }) => ({ value: person_id, label: care.person(name, age) })),
)
/** The kinds of update on offer. Heirs are not entered here: the register asks for them after an owner's death. */
const kinds = computed(() =>
  Object.entries(kindWords.kinds)
    .filter(([kind]) => kind !== 'inheritance' || values.value.kind === kind)
    .map(([value, label]) => ({ value, label })),
)
const occupancies = computed(() => [
  { value: true, label: t.occupantsLeave },
  { value: false, label: t.occupantsStay },
])
const asksWhereTo = computed(() => values.value.kind === 'vacancy' && residents.value.length > 0)

function chooseResident(id: string | null) {
  values.value.person_id = id
  values.value.name = residents.value.find(each => each.person_id === id)?.name ?? ''
}

/** A resident who was chosen for another kind is not the newcomer, and the day of a death has no default. */
function onKindChanged(kind: string | null) {
  if (isArrival(kind) && values.value.person_id) chooseResident(null)
  if (kind !== 'death') values.value.on ||= localDay()
  else if (values.value.on === localDay()) values.value.on = ''
}
</script>

<template>
  <ChoiceField
    v-if="!isKindFixed"
    v-model="values.kind"
    name="kind"
    :label="t.kind"
    :options="kinds"
    required
    @update:model-value="onKindChanged"
  />
  <template v-if="values.kind">
    <TextField
      v-if="values.kind === 'inheritance'"
      v-model="values.name"
      name="name"
      :label="t.deceasedOwner"
      v-bind="limits.name"
      required
      @input="values.person_id = null"
    />
    <template v-else-if="!isOfHousehold(values.kind)">
      <ChoiceField
        v-if="options.length && !isArrival(values.kind)"
        :model-value="values.person_id"
        name="person_id"
        :label="values.kind === 'new_head' ? t.newHead : t.who"
        :hint="values.person_id ? undefined : values.name"
        :options="options"
        :required="!values.name"
        @update:model-value="chooseResident"
      />
      <TextField
        v-else
        v-model="values.name"
        name="name"
        :label="t.name"
        v-bind="limits.name"
        required
        @input="values.person_id = null"
      />
    </template>
    <TextField
      v-if="values.kind === 'phone'"
      v-model="values.phone"
      name="phone"
      type="tel"
      :label="t.newPhone"
      v-bind="limits.phone"
      required
    />
    <ChoiceField
      v-else-if="values.kind === 'care_need'"
      v-model="values.needs"
      name="needs"
      :label="t.whichNeeds"
      :options="facts.needs"
    />
    <TextField
      v-else-if="values.kind === 'door_number'"
      v-model="values.door"
      name="door"
      :label="t.doorNumber"
      :hint="t.doorNumberHow"
      v-bind="limits.door"
      required
    />
    <TextField
      v-else-if="values.kind !== 'new_head'"
      v-model="values.on"
      name="on"
      type="date"
      :label="t.on(values.kind)"
      :max="localDay()"
      required
    />
    <OwnerFields v-if="isTransfer(values.kind)" :model-value="values" :household="household" />
    <ChoiceField
      v-if="values.kind === 'sale' && (!door || options.length)"
      v-model="values.occupants_leave"
      name="occupants_leave"
      :label="t.occupants"
      :options="occupancies"
      required
    />
    <MoveFields v-if="hasMovers(values) || values.kind === 'move_out'" :model-value="values" :residents="residents" />
    <template v-if="values.kind === 'move_in'">
      <ChoiceField v-model="values.tenure" :label="facts.fields.tenure" :options="facts.options.tenure" />
      <TextField v-model="values.phone" name="phone" type="tel" :label="t.phone" v-bind="limits.phone" optional />
      <TextField
        v-model="values.birthday"
        name="birthday"
        type="date"
        :label="t.birthday"
        :hint="t.birthdayHow"
        :max="values.on"
      />
    </template>
    <template v-if="isArrival(values.kind)">
      <TextField v-model="values.id_number" name="id_number" :label="t.idNumber" v-bind="limits.id_number" optional />
      <SelectField
        v-model="values.relation"
        :label="t.relation"
        :options="{ ...care.relations, other: t.otherRelation }"
      />
    </template>
    <TextField
      v-model="values.note"
      name="note"
      :label="asksWhereTo ? t.whereTo : t.note"
      :hint="asksWhereTo ? options.map(({ label }) => label).join(facts.separator) : t.noteHow"
      rows="2"
      v-bind="limits.note"
      :required="asksWhereTo"
      :optional="!asksWhereTo"
    />
  </template>
</template>
