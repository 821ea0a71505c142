<script setup lang="ts">
import type { ProblemCase } from '../../../api/types'
import { inOneLanguage } from '../../../district/title'
import { formatDateTime } from '../../../time/format'
import { localized } from '../../../words/words'
import { t } from './words'

/** A case in the list of a problem or a hot place. The slot replaces its link. */
defineProps<{ report: ProblemCase }>()
defineSlots<{ default?(): unknown }>()
</script>

<template>
  <li class="entry">
    <slot>
      <a :href="`/cases/${report.case_id}`">{{ inOneLanguage(report.excerpt) || report.number }}</a>
    </slot>
    <span class="soft">
      {{
        [
          formatDateTime(report.reported_at),
          report.building && localized(report.building.name),
          report.closed_at && t.closed(formatDateTime(report.closed_at)),
        ]
          .filter(Boolean)
          .join(' · ')
      }}
    </span>
  </li>
</template>

<style scoped>
.entry {
  display: grid;
  padding: var(--gap-3) 0;
  border-top: 1px solid var(--line);
  overflow-wrap: anywhere;
}
</style>
