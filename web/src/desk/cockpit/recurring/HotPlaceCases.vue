<script setup lang="ts">
import { ref } from 'vue'
import { useQuery } from '../../../api/query'
import { url } from '../../../api/routes'
import PageLayout from '../../../ui/layout/PageLayout.vue'
import Listing from '../../../ui/Listing.vue'
import type { DateRange } from '../../report/period'
import type { Row } from '../../Rows.vue'
import CaseEntry from './CaseEntry.vue'
import { t } from './words'

/** Lists the cases that count for a hot place. */
const props = defineProps<{ place: Row; days: DateRange }>()
const PAGE_SIZE = 50
const offset = ref(0)
const casesQuery = useQuery(
  () => url('/hot-places/cases', { place: props.place.key, ...props.days, offset: offset.value, limit: PAGE_SIZE }),
  { skipRefreshAll: true },
)
const page = casesQuery.data
</script>

<template>
  <PageLayout :heading="place.name">
    <template #meta>{{ place.hint }}</template>
    <Listing :query="casesQuery" :empty="!page?.items.length" :empty-text="t.hot.none">
      <ol>
        <CaseEntry v-for="report in page?.items" :key="report.case_id" :report="report" />
      </ol>
    </Listing>
    <div class="wrap">
      <button v-if="offset" type="button" class="button plain" @click="offset -= PAGE_SIZE">{{ t.previous }}</button>
      <button v-if="page?.more" type="button" class="button plain" @click="offset += PAGE_SIZE">{{ t.next }}</button>
    </div>
  </PageLayout>
</template>
