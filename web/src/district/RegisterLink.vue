<script setup lang="ts">
import { computed } from 'vue'
import { buildingLink, householdLink, mayOpenHomes, personLink } from './links'

// A resident's name or an address: a link to its page for those who may open it, and plain text for everybody else.

type Key = string | null | undefined
const props = defineProps<{ person?: Key; household?: Key; building?: Key }>()

const href = computed(() => {
  if (!mayOpenHomes()) return undefined
  if (props.person) return personLink(props.person)
  if (props.household) return householdLink(props.household)
  return props.building ? buildingLink(props.building) : undefined
})
</script>

<template>
  <component :is="href ? 'a' : 'span'" :href="href"><slot /></component>
</template>
