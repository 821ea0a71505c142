<script setup lang="ts">
import { computed } from 'vue'
import { read } from '../api/answers'
import { url } from '../api/routes'
import { caseTitle } from '../district/title'
import { stateInList } from '../steps/caseState'
import { formatDate } from '../time/format'
import { t } from './words'

/** What was reported here before and, for those who may know who reports, what the same person reported. */
const props = defineProps<{ of: string }>()

const found = read(() => url('/cases/{case_id}/earlier', { case_id: props.of })).answer
const lists = computed(() => {
  const { place = [], reporter } = found.value ?? {}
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
      <li v-for="each in cases" :key="each.case_id">
        <a :href="`/cases/${each.case_id}`">{{ caseTitle(each.excerpt, each.category) }}</a>
        <span class="soft">{{ formatDate(each.reported_at) }} · {{ stateInList(each) }}</span>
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
