<script setup lang="ts">
import { computed } from 'vue'
import type { AppointmentGiven } from '../../api/types'
import FindField from '../../pickers/FindField.vue'
import { toDepartmentItems } from '../../pickers/items'
import SelectField from '../../forms/SelectField.vue'
import TextField from '../../forms/TextField.vue'
import PlaceOptions from '../../pickers/PlaceOptions.vue'
import { nameOf } from '../../words/words'
import { t } from '../words'
import { communities, departments, grids, PLACE_KIND_BY_ROLE, formatRoles, streets } from './staff'

/** The fields of one appointment: role, place and period. */
const appointment = defineModel<AppointmentGiven>({ required: true })

const ROLES = Object.keys(t.roles).filter(role => role !== 'resident')
/** The roles as one dropdown value, joined by spaces. Changing it clears the place. */
const role = computed({
  get: () => appointment.value.roles.join(' '),
  set: value =>
    (appointment.value = {
      roles: value.split(' ') as AppointmentGiven['roles'],
      first_day: appointment.value.first_day ?? null,
      last_day: appointment.value.last_day ?? null,
    }),
})
// An existing combination of roles is offered as one option. New combinations cannot be made here.
const roleOptions = computed(() => (ROLES.includes(role.value) || !role.value ? ROLES : [role.value, ...ROLES]))
const placeKind = computed(() => appointment.value.roles.map(each => PLACE_KIND_BY_ROLE[each]).find(Boolean))
const place = computed({
  get: () => (placeKind.value && appointment.value[placeKind.value]) ?? '',
  set: code => {
    const community = placeKind.value === 'grid' ? grids.value.find(each => each.code === code)?.parent : null
    appointment.value = { ...appointment.value, ...(community && { community }), [placeKind.value!]: code }
  },
})
const dateModel = (name: 'first_day' | 'last_day') =>
  computed({
    get: () => appointment.value[name] ?? '',
    set: value => (appointment.value = { ...appointment.value, [name]: value || null }),
  })
const firstDay = dateModel('first_day')
const lastDay = dateModel('last_day')
const departmentItems = computed(() => toDepartmentItems(departments.value.filter(({ removed }) => !removed)))
</script>

<template>
  <fieldset>
    <SelectField v-model="role" :label="t.role" required>
      <option value="" disabled>{{ t.choosePlace }}</option>
      <option v-for="each in roleOptions" :key="each" :value="each">{{ formatRoles(each.split(' ')) }}</option>
    </SelectField>
    <FindField
      v-if="placeKind === 'department'"
      v-model="place"
      :label="t.scopes[placeKind]!"
      :items="departmentItems"
      required
    />
    <SelectField v-else-if="placeKind" v-model="place" :label="t.scopes[placeKind]!" required>
      <option value="" disabled>{{ t.choosePlace }}</option>
      <template v-if="placeKind === 'grid'">
        <optgroup
          v-for="community in communities"
          :key="community.code"
          :label="community.street ? `${community.street} › ${community.name_zh}` : nameOf(community)"
        >
          <option
            v-for="each in grids.filter(({ parent }) => parent === community.code)"
            :key="each.code"
            :value="each.code"
          >
            {{ nameOf(each) }}
          </option>
        </optgroup>
      </template>
      <PlaceOptions v-else :places="[...communities, ...streets]" />
    </SelectField>
    <TextField v-else :model-value="t.district" :label="t.scopes.district!" disabled />
    <TextField v-model="firstDay" :label="t.firstDay" type="date" />
    <TextField v-model="lastDay" :label="t.lastDay" type="date" :min="firstDay" />
  </fieldset>
</template>

<style scoped>
fieldset {
  display: grid;
  gap: var(--gap-4) var(--gap-3);
  grid-template-columns: 1fr 1fr;
}
.field,
:deep(.input) {
  min-width: 0;
}
@media (max-width: 24rem) {
  .field:nth-child(-n + 2) {
    grid-column: 1 / -1;
  }
  :deep([type='date']) {
    padding: var(--gap-2);
  }
}
</style>
