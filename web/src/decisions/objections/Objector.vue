<script setup lang="ts">
import { useQuery } from '../../api/query'
import { url } from '../../api/routes'
import RegisterLink from '../../district/RegisterLink.vue'

/** Shows an objector's masked name, linked to their record. */
const props = defineProps<{ id: string }>()
const person = useQuery(() => url('/people/{person_id}', { person_id: props.id })).data
</script>

<template>
  <template v-if="person">
    ·
    <RegisterLink :person="id">{{ person.name }}</RegisterLink>
  </template>
</template>
