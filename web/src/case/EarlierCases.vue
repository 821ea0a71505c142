<script setup lang="ts">
import { computed } from 'vue'
import { useQuery } from '../api/query'
import { url } from '../api/routes'
import { caseTitle } from '../district/caseTitle'
import { caseStateLabel } from '../steps/caseState'
import { formatDate } from '../time/format'
import { t } from './words'

/** Lists earlier cases at the same place and, if the user may know the reporter, by the same person. */
const props = defineProps<{ caseId: string }>()

const earlierCases = useQuery(() => url('/cases/{case_id}/earlier', { case_id: props.caseId })).data
const lists = computed(() => {
  const { place = [], reporter } = earlierCases.value ?? {}
  return [
    { title: t.earlierHere, cases: place },
    { title: t.earlierOfReporter, cases: reporter ?? [] },
  ].filter(({ cases }) => cases.length)
})
</script>

<template>
  <section v-for="{ title, cases } in lists" :key="title" class="earlier unprinted">
    <h3>{{ title }}</h3>
    <ul>
      <li v-for="earlier in cases" :key="earlier.case_id">
        <a :href="`/cases/${earlier.case_id}`">{{ caseTitle(earlier.excerpt, earlier) }}</a>
        <span class="soft">{{ formatDate(earlier.reported_at) }} · {{ caseStateLabel(earlier) }}</span>
      </li>
    </ul>
  </section>
</template>

<style scoped>
li {
  display: grid;
  padding: var(--gap-2) 0;
  border-top: 1px solid var(--line);
}
h3 + ul {
  margin-top: var(--gap-2);
}
a {
  overflow: hidden;
  text-overflow: ellipsis;
  white-space: nowrap;
}
</style>
