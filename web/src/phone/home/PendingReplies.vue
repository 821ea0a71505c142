<script setup lang="ts">
import { computed } from 'vue'
import { useListQuery } from '../../api/query'
import { url } from '../../api/routes'
import { t } from '../../district/offices/words'
import { hasOwnWords } from '../../district/procedures/procedureOf'
import { caseTitle } from '../../district/title'

// The user's reports that need an answer or a rating.

const MAX_CASES = 100
const casesQuery = useListQuery(url('/cases', { mine: true }), MAX_CASES)
const pendingCases = computed(
  () =>
    casesQuery.data.value?.items.filter(
      each => each.asks_you || each.asks_if_fixed || (each.mine && each.state === 'checked'),
    ) ?? [],
)
</script>

<template>
  <ul v-if="pendingCases.length" :aria-label="t.waits">
    <li v-for="each in pendingCases" :key="each.case_id">
      <a :href="`/cases/${each.case_id}`">
        <span>
          <strong>{{ each.asks_you ? t.question : hasOwnWords(each) ? t.serviceRating : t.rating }}</strong>
          <small>{{ caseTitle(each.excerpt, each.category) }}</small>
        </span>
        <span class="go">{{ t.answer }}</span>
      </a>
    </li>
  </ul>
</template>

<style scoped src="./waiting.css" />
