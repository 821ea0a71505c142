<script setup lang="ts">
import { useQuery } from '../../api/query'
import { url } from '../../api/routes'
import ApplicationCards from './ApplicationCards.vue'

/** The progress of the applications that an errand has brought to the window. */
const props = defineProps<{ errand: string }>()
const { data } = useQuery(() => url('/applications', { errand: props.errand }))
</script>

<template>
  <ApplicationCards :items="data?.items ?? []" />
</template>
