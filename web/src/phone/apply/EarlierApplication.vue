<script setup lang="ts">
import { computed } from 'vue'
import { useQuery } from '../../api/query'
import { url } from '../../api/routes'
import SameApplication from '../../case/application/SameApplication.vue'
import { findSame } from '../../case/application/status'

/** Warns that the applicant has already applied for this service, if the user may see that application. */
const props = defineProps<{ applicant: string; service: string }>()

const { data } = useQuery(() => url('/applications', { applicant: props.applicant, mine: true }))
const same = computed(() => findSame(data.value?.items ?? [], props.service))
</script>

<template>
  <SameApplication v-if="same" :same="same" />
</template>
