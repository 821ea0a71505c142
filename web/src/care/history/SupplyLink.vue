<script setup lang="ts">
import type { HistoryEntry } from '../../api/types'
import { t } from './words'

/** For an application with missing papers: a link to the form that records the papers brought in. */
defineProps<{ entry: HistoryEntry }>()
</script>

<template>
  <a
    v-if="entry.case_id && entry.missing_papers?.length"
    class="button unprinted"
    :href="`/cases/${entry.case_id}#supply`"
  >
    {{ t.supply }}
  </a>
</template>
