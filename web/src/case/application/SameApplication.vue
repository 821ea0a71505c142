<script setup lang="ts">
import type { ApplicationSummary } from '../../api/types'
import { formatFullDate } from '../../time/format'
import { t } from './sending/words'

/** Says that the applicant has already applied for this service, and links to that application. */
defineProps<{ same: ApplicationSummary }>()
</script>

<template>
  <p role="status">
    <strong>{{ same.decided_on ? t.sameApproved(formatFullDate(same.decided_on)) : t.sameOpen }}</strong>
    {{ ' ' }}
    <a v-if="!same.elsewhere" :href="`/cases/${same.case_id}`">{{ t.openSame }}</a>
  </p>
</template>
