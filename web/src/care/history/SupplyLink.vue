<script setup lang="ts">
import type { HistoryEntry } from '../../api/types'
import { t } from './words'

/** Opens an application that waits for papers at the form for those that were brought. */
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
