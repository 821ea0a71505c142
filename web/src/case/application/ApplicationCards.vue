<script setup lang="ts">
import type { ApplicationSummary } from '../../api/types'
import { isPast } from '../../time/clock'
import LinkCard from '../../ui/LinkCard.vue'
import { describeState } from './status'
import { t } from './words'

defineProps<{ items: ApplicationSummary[] }>()
</script>

<template>
  <ul v-if="items.length" class="stack">
    <LinkCard
      v-for="each in items"
      :key="each.case_id"
      :href="`/cases/${each.case_id}`"
      :title="`${each.name || t.title} ${each.address ?? ''}`"
      :note="each.number"
      :state="describeState(each)"
      :waits="each.needs_papers || each.to_check || each.state === 'answered'"
      :late="isPast(each.check_by)"
    />
  </ul>
</template>
