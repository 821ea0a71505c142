<script setup lang="ts">
import { computed } from 'vue'
import { useQuery } from '../api/query'
import { url } from '../api/routes'
import { caseTitle } from '../district/caseTitle'
import { caseStateLabel } from '../steps/caseState'
import { formatDate } from '../time/format'
import ItemRow from '../ui/ItemRow.vue'
import PageSection from '../ui/layout/PageSection.vue'
import { t } from './words'

/** Lists earlier cases at the same place and, if the user may know the reporter, by the same person. */
const props = defineProps<{ caseId: string }>()

const earlierCases = useQuery(() => url('/cases/{case_id}/earlier', { case_id: props.caseId }), { canWait: true }).data
const lists = computed(() => {
  const { place = [], reporter } = earlierCases.value ?? {}
  return [
    { title: t.earlierHere, cases: place },
    { title: t.earlierOfReporter, cases: reporter ?? [] },
  ].filter(({ cases }) => cases.length)
})
</script>

<template>
  <PageSection v-for="{ title, cases } in lists" :key="title" class="earlier unprinted" :heading="title">
    <ul>
      <li v-for="earlier in cases" :key="earlier.case_id">
        <ItemRow
          :to="`/cases/${earlier.case_id}`"
          :title="caseTitle(earlier.excerpt, earlier)"
          :facts="[formatDate(earlier.reported_at), caseStateLabel(earlier)]"
        />
      </li>
    </ul>
  </PageSection>
</template>

<style scoped>
ul {
  margin: calc(-1 * var(--gap-2)) calc(-1 * var(--gap-3));
}
</style>
