<script setup lang="ts">
import RegisterLink from '../../district/RegisterLink.vue'
import { useHouseholdMembers } from '../residents'
import { useHistory } from './history'
import OpenMatters from './OpenMatters.vue'
import { t } from './words'

/** The open matters of the household that a clerk's form is about. Give it the household as its key. */
const { household } = defineProps<{ household: string }>()
const query = useHistory({ place: household })
const { people } = useHouseholdMembers(() => household)
</script>

<template>
  <OpenMatters :query="query" :members="people" compact>
    <template #end>
      <RegisterLink :household="household">{{ t.openPage }}</RegisterLink>
    </template>
  </OpenMatters>
</template>
