<script setup lang="ts">
import { computed, useId } from 'vue'
import type { AppointmentGiven } from '../../api/types'
import { nameOf } from '../../words/words'
import { t } from '../words'
import { communities, departments, grids, PLACE_OF, rolesOf } from './staff'

/** One appointment: a role, its place and its days. */
const held = defineModel<AppointmentGiven>({ required: true })

const id = useId()
const ROLES = Object.keys(t.roles).filter(role => role !== 'resident')
const role = computed({
  get: () => held.value.roles.join(' '),
  set: chosen =>
    (held.value = {
      roles: chosen.split(' ') as AppointmentGiven['roles'],
      first_day: held.value.first_day ?? null,
      last_day: held.value.last_day ?? null,
    }),
})
// Several roles in one appointment stay together; this page makes none.
const choices = computed(() => (ROLES.includes(role.value) || !role.value ? ROLES : [role.value, ...ROLES]))
const kind = computed(() => held.value.roles.map(each => PLACE_OF[each]).find(Boolean))
const place = computed({
  get: () => (kind.value && held.value[kind.value]) ?? '',
  set: code => {
    const community = kind.value === 'grid' ? grids.value.find(each => each.code === code)?.parent : null
    held.value = { ...held.value, ...(community && { community }), [kind.value!]: code }
  },
})
const day = (name: 'first_day' | 'last_day') =>
  computed({
    get: () => held.value[name] ?? '',
    set: chosen => (held.value = { ...held.value, [name]: chosen || null }),
  })
const [first, last] = [day('first_day'), day('last_day')]
</script>

<template>
  <fieldset>
    <div class="field">
      <label :for="`${id}role`">{{ t.role }}</label>
      <select :id="`${id}role`" v-model="role" class="input" required>
        <option value="" disabled>{{ t.choosePlace }}</option>
        <option v-for="each in choices" :key="each" :value="each">{{ rolesOf(each.split(' ')) }}</option>
      </select>
    </div>
    <div class="field">
      <label :for="`${id}place`">{{ kind ? t.scopes[kind] : t.scopes.district }}</label>
      <select v-if="kind" :id="`${id}place`" v-model="place" class="input" required>
        <option value="" disabled>{{ t.choosePlace }}</option>
        <template v-if="kind === 'grid'">
          <optgroup v-for="community in communities" :key="community.code" :label="nameOf(community)">
            <option v-for="each in grids.filter(({ parent }) => parent === community.code)" :key="each.code" :value="each.code">{{ nameOf(each) }}</option>
          </optgroup>
        </template>
        <template v-else>
          <option v-for="each in kind === 'community' ? communities : departments.filter(({ removed }) => !removed)" :key="each.code" :value="each.code">{{ nameOf(each) }}</option>
        </template>
      </select>
      <input v-else :id="`${id}place`" class="input" :value="t.district" disabled>
    </div>
    <div class="field">
      <label :for="`${id}first`">{{ t.firstDay }}</label>
      <input :id="`${id}first`" v-model="first" class="input" type="date">
    </div>
    <div class="field">
      <label :for="`${id}last`">{{ t.lastDay }}</label>
      <input :id="`${id}last`" v-model="last" class="input" type="date" :min="first">
    </div>
  </fieldset>
</template>

<style scoped>
fieldset {
  display: grid;
  gap: var(--gap-4) var(--gap-3);
  grid-template-columns: 1fr 1fr;
}
.field,
.input {
  min-width: 0;
}
@media (max-width: 24rem) {
  .field:nth-child(-n + 2) {
    grid-column: 1 / -1;
  }
  [type='date'] {
    padding: var(--gap-2);
  }
}
</style>
