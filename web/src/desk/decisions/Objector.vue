<script setup lang="ts">
import { read } from '../../api/answers'
import { url } from '../../api/routes'

/** Shows an objector's masked name, linked to their record. */
const props = defineProps<{ id: string }>()
const person = read(() => url('/people/{person_id}', { person_id: props.id })).answer
</script>

<template>
  <template v-if="person">
    ·
    <a :href="`/people#${id}`">{{ person.name }}</a>
  </template>
</template>
