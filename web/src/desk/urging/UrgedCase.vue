<script setup lang="ts">
import { read } from '../../api/answers'
import { url } from '../../api/routes'
import Case from '../../case/Case.vue'
import Listing from '../../ui/Listing.vue'
import { t } from './words'

/** One case beside the list of overdue and supervised orders. */
const props = defineProps<{ id: string }>()
const caseQuery = read(() => url('/cases/{case_id}', { case_id: props.id }))
</script>

<template>
  <Listing :reading="caseQuery" :empty="false" nothing="">
    <Case v-if="caseQuery.answer.value" :view="caseQuery.answer.value" layout="pane">
      <template #now>
        <a :href="`/cases/${id}`">{{ t.openCase }}</a>
      </template>
    </Case>
  </Listing>
</template>
