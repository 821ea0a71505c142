<script setup lang="ts">
import type { WorkView } from '../../api/types'
import { t } from '../../decisions/topics/words'

/** Links to a case that resulted from a decision, and shows its state. */
defineProps<{ work: WorkView }>()
</script>

<template>
  <a :href="`/cases/${work.case_id}`">{{ work.text }}</a>
  {{ ' ' }}
  <strong>{{ t.workEnds[work.case_state ?? ''] ?? t.workOpen }}</strong>
  {{ ' ' }}
  <span class="soft">{{ work.number }}</span>
</template>
