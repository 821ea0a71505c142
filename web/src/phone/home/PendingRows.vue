<script setup lang="ts">
import type { CaseSummary } from '../../api/types'
import { caseTitle } from '../../district/caseTitle'
import { t } from '../../district/offices/words'
import { hasOwnWords } from '../../district/procedures/procedureOf'

/** The rows of `PendingReplies`. Most visits have none, so they are not part of the first page. */
defineProps<{ cases: CaseSummary[]; lacksPapers: (summary: CaseSummary) => boolean | undefined }>()
</script>

<template>
  <ul :aria-label="t.waits">
    <li v-for="each in cases" :key="each.case_id">
      <a :href="`/cases/${each.case_id}`">
        <span>
          <strong v-if="lacksPapers(each)">{{ t.papers }}</strong>
          <strong v-else>{{ each.asks_you ? t.question : hasOwnWords(each) ? t.serviceRating : t.rating }}</strong>
          <small>{{ caseTitle(each.excerpt, each) }}</small>
        </span>
        <span class="go">{{ lacksPapers(each) ? t.addPapers : t.answer }}</span>
      </a>
    </li>
  </ul>
</template>

<style scoped src="./waiting.css" />
