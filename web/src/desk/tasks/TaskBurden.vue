<script setup lang="ts">
import { computed } from 'vue'
import { useQuery } from '../../api/query'
import { url } from '../../api/routes'
import { nameOfCode } from '../../district/names'
import { localDay } from '../../time/calendar'
import Listing from '../../ui/Listing.vue'
import ScrollingTable from '../lists/ScrollingTable.vue'
import { formatYuan } from '../money'
import { t } from './words'

// What each department asks of communities, for the cockpit.

const DAYS = 365
const query = useQuery(() => url('/tasks/burden', { since: localDay(1 - DAYS) }), {
  canWait: true,
  skipRefreshAll: true,
})
const rows = computed(() =>
  (query.data.value?.items ?? []).map(each => [
    nameOfCode(each.department),
    each.tasks,
    each.communities,
    formatYuan(each.funding_fen),
    formatYuan(each.arrived_fen),
    each.disputed,
    each.withdrawn,
  ]),
)
</script>

<template>
  <section>
    <h2>{{ t.burden }}</h2>
    <Listing :query="query" :empty="!rows.length" :empty-text="t.noTasks">
      <ScrollingTable :label="t.burden" :headings="t.burdenColumns" :rows="rows" numeric />
    </Listing>
    <p class="soft">{{ t.burdenHow }}</p>
  </section>
</template>
