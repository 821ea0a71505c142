<script setup lang="ts">
import { computed } from 'vue'
import { useListQuery } from '../../api/query'
import { url } from '../../api/routes'
import type { CaseSummary } from '../../api/types'
import { t } from '../../district/offices/words'
import { hasOwnWords } from '../../district/procedures/procedureOf'
import { caseTitle } from '../../district/title'

// The user's reports that need an answer, a paper or a rating.

const MAX_CASES = 100
/** Only an application waits for its reporter without a question. */
const lacksPapers = (each: CaseSummary) => each.mine && each.state === 'awaiting_reporter' && !each.asks_you
const casesQuery = useListQuery(url('/cases', { mine: true }), MAX_CASES)
const pendingCases = computed(
  () =>
    casesQuery.data.value?.items.filter(
      each => each.asks_you || each.asks_if_fixed || lacksPapers(each) || (each.mine && each.state === 'checked'),
    ) ?? [],
)
</script>

<template>
  <ul v-if="pendingCases.length" :aria-label="t.waits">
    <li v-for="each in pendingCases" :key="each.case_id">
      <a :href="`/cases/${each.case_id}`">
        <span>
          <strong v-if="lacksPapers(each)">{{ t.papers }}</strong>
          <strong v-else>{{ each.asks_you ? t.question : hasOwnWords(each) ? t.serviceRating : t.rating }}</strong>
          <small>{{ caseTitle(each.excerpt, each.category) }}</small>
        </span>
        <span class="go">{{ lacksPapers(each) ? t.addPapers : t.answer }}</span>
      </a>
    </li>
  </ul>
</template>

<style scoped src="./waiting.css" />
