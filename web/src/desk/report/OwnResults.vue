<script setup lang="ts">
import { readNames } from '../../district/names'
import { localDay } from '../../time/calendar'
import { formatDateTime } from '../../time/format'
import PageLayout from '../../ui/layout/PageLayout.vue'
import Listing from '../../ui/Listing.vue'
import Frame from '../Frame.vue'
import { readOwnResults } from './figures'
import { formatPeriod, useChosenPeriod } from './period'
import PeriodPicker from './PeriodPicker.vue'
import UnitTable from './UnitTable.vue'
import { t } from './words'

// 本单位数据: the row of the reader's department, street office or community in the table of units.

const today = localDay()
const period = useChosenPeriod(today)
const query = readOwnResults(() => period.value)
const own = query.data
void readNames()
</script>

<template>
  <Frame :title="t.own">
    <template #tools><PeriodPicker v-model="period" :today="today" /></template>
    <PageLayout :heading="`${t.own} · ${formatPeriod(period)}`">
      <template v-if="own" #meta>
        {{ own.frozen_at ? t.frozenAt(formatDateTime(own.frozen_at)) : t.asOf(formatDateTime(own.at)) }}
      </template>
      <Listing :query="query" :empty="!own?.row" :empty-text="t.ledNone">
        <UnitTable v-if="own?.row" :period="own" :groups="[{ name: t.groups[own.row.group], rows: [own.row] }]">
          <p v-if="own.row.rank">{{ t.rankOf(own.row.rank, own.ranked) }}</p>
        </UnitTable>
      </Listing>
    </PageLayout>
  </Frame>
</template>
