<script setup lang="ts">
import { computed, provide } from 'vue'
import { useQuery } from '../../../api/query'
import { url } from '../../../api/routes'
import type { HotPlace } from '../../../api/types'
import { nameOfCode } from '../../../district/names'
import { useChoice } from '../../../router/choice'
import { wideScreen } from '../../../router/router'
import { addDays, localDay } from '../../../time/calendar'
import Chips from '../../../ui/Chips.vue'
import { SECTION_HEADING } from '../../../ui/layout/heading'
import PageSection from '../../../ui/layout/PageSection.vue'
import Listing from '../../../ui/Listing.vue'
import { toOptions } from '../../../ui/options'
import Panes from '../../Panes.vue'
import { adjacentPeriod, periodContaining } from '../../report/period'
import Rows, { type Row } from '../../Rows.vue'
import HotPlaceCases from './HotPlaceCases.vue'
import { t } from './words'

// 热点地点: the estates and villages with the most cases.

defineSlots<{ tabs(): unknown }>()
// The lists stand directly under the page's title.
provide(SECTION_HEADING, 'h2')
const KINDS = ['estates', 'villages'] as const
const { chosen, choose } = useChoice()
const PERIODS = ['days30', 'month', 'lastMonth', 'year'] as const
/** The URL's fragment is `places/PERIOD/PLACE`. */
const fragment = computed(() => {
  const [, period, place] = chosen.value.split('/')
  return { period, place }
})
const period = computed({
  get: () => PERIODS.find(each => each === fragment.value.period) ?? 'days30',
  set: value => choose(`places/${value}`),
})
const choosePlace = (code: string) => choose(`places/${period.value}/${code}`)
const days = computed(() => {
  const until = localDay(1)
  const month = periodContaining('month', localDay())
  const range = {
    days30: { since: addDays(until, -30), until },
    month,
    lastMonth: adjacentPeriod(month, -1),
    year: { since: addDays(until, -365), until },
  }[period.value]
  return { since: range.since, until: range.until }
})
// Counting is too costly to repeat whenever a case changes.
const placesQuery = useQuery(() => url('/hot-places', days.value), { skipRefreshAll: true })

const toRow = ({ code, name, street, cases, open }: HotPlace): Row => ({
  key: code,
  name: name ?? nameOfCode(code),
  hint: [nameOfCode(street), t.hot.counts(cases, open)].filter(Boolean).join(' · '),
})
const lists = computed(() =>
  KINDS.map(kind => ({ kind, rows: (placesQuery.data.value?.[kind] ?? []).map(toRow) })).filter(
    ({ rows }) => rows.length,
  ),
)
const rows = computed(() => lists.value.flatMap(list => list.rows))
const chosenRow = computed(() => rows.value.find(({ key }) => key === fragment.value.place))
/** A narrow screen has room only for the list until a place is chosen. */
const shown = computed(() => chosenRow.value ?? (wideScreen.matches ? rows.value[0] : undefined))
</script>

<template>
  <Panes :title="t.hot.title" :chosen="!!chosenRow" @back="choosePlace('')">
    <template #tools>
      <slot name="tabs" />
      <Chips v-model="period" :label="t.hot.period" :options="toOptions(t.hot.periods)" />
    </template>
    <template #list>
      <Listing :query="placesQuery" :empty="!rows.length" :empty-text="t.hot.none">
        <PageSection v-for="list in lists" :key="list.kind" class="kind" :heading="t.hot[list.kind]">
          <Rows :rows="list.rows" :chosen="shown?.key ?? ''" @choose="choosePlace" />
        </PageSection>
      </Listing>
      <p class="how soft">{{ t.hot.how }}</p>
    </template>
    <HotPlaceCases v-if="shown" :key="shown.key + period" :place="shown" :days="days" />
  </Panes>
</template>

<style scoped>
.kind :deep(h2),
.how {
  padding: var(--gap-3) var(--gap-3) 0;
}
.how {
  font-size: var(--size-s);
}
</style>
