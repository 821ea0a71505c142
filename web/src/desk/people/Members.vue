<script setup lang="ts">
import type { HouseholdMember } from '../../api/types'
import CareTags from '../../care/facts/CareTags.vue'
import RegisterLink from '../../district/RegisterLink.vue'
import PhoneNumber from './PhoneNumber.vue'
import { t } from './words'

/** A household's members. Only its carers get full names, care needs and a way to the numbers. */
defineProps<{ members: readonly HouseholdMember[]; isCarer: boolean }>()
const emit = defineEmits<{ revealed: [] }>()
</script>

<template>
  <table class="table">
    <thead class="unseen">
      <tr>
        <th scope="col">{{ t.fields.name }}</th>
        <th scope="col">{{ t.fields.relation }}</th>
        <th scope="col">{{ t.ageHeading }}</th>
        <th scope="col">{{ t.fields.phone }}</th>
        <th v-if="isCarer" scope="col">{{ t.careNeeds }}</th>
      </tr>
    </thead>
    <tbody>
      <tr v-for="member in members" :key="member.person_id">
        <th scope="row">
          <RegisterLink class="name" :person="member.person_id">{{ member.name }}</RegisterLink>
        </th>
        <td>{{ t.relations[member.relation ?? ''] }}</td>
        <td>{{ member.age == null ? t.born(member.born_in) : t.age(member.age) }}</td>
        <td>
          <PhoneNumber
            v-if="isCarer && member.phone"
            :key="member.phone"
            :person="member"
            @revealed="emit('revealed')"
          />
          <template v-else>{{ member.phone ?? t.noPhone }}</template>
        </td>
        <td v-if="isCarer"><CareTags :needs="member.needs" /></td>
      </tr>
    </tbody>
  </table>
</template>

<style scoped>
.table {
  border-bottom: 1px solid var(--hair);
}
.table th,
.table td {
  vertical-align: middle;
}
.name {
  font-weight: 600;
  text-decoration: none;
}
.name:hover {
  text-decoration: underline;
}
td {
  color: var(--ink-soft);
}
@media (min-width: 48rem) {
  tbody tr > :not(:last-child) {
    width: 6rem;
    white-space: nowrap;
  }
  tbody tr > :nth-child(4):not(:last-child) {
    width: 9.5rem;
  }
}
</style>
