<script setup lang="ts">
import { useQuery } from '../../api/query'
import { url } from '../../api/routes'
import Case from '../../case/Case.vue'
import Listing from '../../ui/Listing.vue'
import { t } from './words'

/** One case beside the list of overdue and supervised orders. */
const props = defineProps<{ id: string }>()
const caseQuery = useQuery(() => url('/cases/{case_id}', { case_id: props.id }))
</script>

<template>
  <Listing :query="caseQuery" :empty="false" empty-text="">
    <Case v-if="caseQuery.data.value" :view="caseQuery.data.value" layout="pane">
      <template #now>
        <a :href="`/cases/${id}`">{{ t.openCase }}</a>
      </template>
    </Case>
  </Listing>
</template>
