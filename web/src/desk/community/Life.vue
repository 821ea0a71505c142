<script setup lang="ts">
import { computed, ref, shallowRef } from 'vue'
import { api } from '../../api/client'
import { useCustomQuery, useQuery } from '../../api/query'
import { url } from '../../api/routes'
import type { CommunityFigure, Listing as Entry } from '../../api/types'
import { listingDetails } from '../../care/listings'
import { t as care } from '../../care/words'
import { communities, nameOfCode } from '../../district/names'
import { PlaceMap } from '../../map/placeMap'
import PlaceOptions from '../../pickers/PlaceOptions.vue'
import { account, isOffered, hasRole } from '../../session/session'
import { localDay } from '../../time/calendar'
import { formatFullDate } from '../../time/format'
import PageLayout from '../../ui/layout/PageLayout.vue'
import Listing from '../../ui/Listing.vue'
import Sheet from '../../ui/Sheet.vue'
import { useBrowsedCommunity } from '../browsedCommunity'
import ListingForm from './ListingForm.vue'
import Offices from './Offices.vue'
import { t } from './words'

// A community's planning page: key figures, facilities within walking distance, and its directory.

const ENTRY_KINDS = ['facility', 'premises', 'provider'] as const
const AVERAGED_FIGURES = ['minutes_to_door', 'activity_area']
/** Ten minutes' walk (500 m), as a straight line. */
const WALKING_RADIUS_M = 385
const EXPIRY_WARNING_DAYS = 90
const code = useBrowsedCommunity()
const overviewQuery = useCustomQuery(() => url('/communities/{code}', { code: code.value }), {
  skipRefreshAll: true,
  ask: async address => (code.value ? api.get(address) : null),
})
const directoryQuery = useQuery(() => '/directory', { skipRefreshAll: true })
const overview = overviewQuery.data
const facilityKind = ref('shop')
const editing = shallowRef<{ sort: (typeof ENTRY_KINDS)[number]; entry: Entry | null } | null>(null)

/** For the map: walking circles around facilities of the selected kind, and what lies outside them. */
const reach = computed(() => ({
  metres: WALKING_RADIUS_M,
  around:
    directoryQuery.data.value?.items.flatMap(({ facility }) =>
      facility?.kind === facilityKind.value ? [facility.point] : [],
    ) ?? [],
  tooFar: overview.value?.coverage.find(each => each.kind === facilityKind.value)?.too_far ?? [],
}))

function formatFigure({ name, numerator, denominator }: CommunityFigure): string {
  if (!denominator) return '–'
  // It counts grids times days, which means nothing to a reader.
  if (name === 'grid_days_staffed') return `${Math.floor((100 * numerator) / denominator)}%`
  return AVERAGED_FIGURES.includes(name) ? (numerator / denominator).toFixed(1) : `${numerator} / ${denominator}`
}

function onSaved() {
  editing.value = null
  void overviewQuery.refresh()
  void directoryQuery.refresh()
}
</script>

<template>
  <PageLayout :heading="nameOfCode(code)">
    <template #meta>{{ t.how }}</template>
    <template v-if="!account?.community" #buttons>
      <select v-model="code" class="input" :aria-label="t.community">
        <PlaceOptions :places="communities.filter(isOffered)" />
      </select>
    </template>

    <Listing :query="overviewQuery" :empty="false" empty-text="">
      <template v-if="overview">
        <p v-for="warning in overview.warnings" :key="warning" class="shortfall">{{ t.warnings[warning] }}</p>
        <dl class="card">
          <div v-for="figure in overview.figures" :key="figure.name">
            <dt class="soft">{{ t.figures[figure.name] }}</dt>
            <dd>{{ formatFigure(figure) }}</dd>
          </div>
        </dl>
        <Offices :community="code" />
        <section class="card columns">
          <div>
            <h3>{{ t.circle }}</h3>
            <p class="soft">{{ t.circleHow }}</p>
            <label v-for="coverage in overview.coverage" :key="coverage.kind" class="covered">
              <input v-model="facilityKind" type="radio" name="covered" :value="coverage.kind" />
              {{ care.kinds[coverage.kind] }}
              <i><i :style="{ width: `${(100 * coverage.households) / (overview.households || 1)}%` }" /></i>
              <span>{{ coverage.households }} / {{ overview.households }}</span>
            </label>
            <details v-if="reach.tooFar.length" class="fold">
              <summary>{{ t.tooFar(reach.tooFar.length) }}</summary>
              <p class="soft">{{ reach.tooFar.map(nameOfCode).join(' · ') }}</p>
            </details>
          </div>
          <PlaceMap :key="code + JSON.stringify(reach)" :grid="code" :reach="reach" />
        </section>
        <div class="columns">
          <section v-for="sort in ENTRY_KINDS" :key="sort" class="card" :aria-label="care.sorts[sort]">
            <header class="wrap">
              <h3>{{ care.sorts[sort] }}</h3>
              <button v-if="hasRole('clerk')" type="button" class="button" @click="editing = { sort, entry: null }">
                {{ t.add }}
              </button>
            </header>
            <div v-for="entry in overview.listings.filter(each => each[sort])" :key="entry.listing_id">
              <button
                v-if="hasRole('clerk')"
                type="button"
                class="button plain name"
                @click="editing = { sort, entry }"
              >
                {{ entry.name }}
              </button>
              <p v-else class="label">{{ entry.name }}</p>
              <p class="soft">
                {{ [listingDetails(entry), entry.premises?.planned && t.planned].filter(Boolean).join(' · ') }}
              </p>
              <p v-if="entry.premises?.until && entry.premises.until <= localDay(EXPIRY_WARNING_DAYS)" class="fault">
                {{ t.ends(formatFullDate(entry.premises.until)) }}
              </p>
            </div>
          </section>
        </div>
      </template>
    </Listing>
    <Sheet
      :model-value="!!editing"
      :title="care.sorts[editing?.sort ?? 'facility']!"
      @update:model-value="editing = null"
    >
      <ListingForm v-if="editing" v-bind="editing" :community="code" @saved="onSaved" />
    </Sheet>
  </PageLayout>
</template>

<style scoped>
header {
  justify-content: space-between;
}
dd {
  font-size: var(--size-xl);
  font-weight: 650;
}
select {
  width: auto;
}
dl {
  grid-template-columns: repeat(auto-fill, minmax(14rem, 1fr));
}
.columns {
  display: grid;
  align-items: start;
  gap: var(--gap-4);
  grid-template-columns: repeat(auto-fit, minmax(min(20rem, 100%), 1fr));
}
.shortfall {
  padding: var(--gap-3) var(--gap-4);
  border-radius: var(--rounder);
  background: var(--lantern-pale);
}
.covered {
  display: grid;
  align-items: center;
  gap: var(--gap-2);
  min-height: var(--touch);
  cursor: pointer;
  font-variant-numeric: tabular-nums;
  grid-template-columns: auto 6em 1fr 7em;
}
i {
  display: block;
  height: 0.5rem;
  border-radius: 1rem;
  background: var(--sunk);
}
i i {
  background: var(--river);
}
.name {
  padding: 0;
  text-align: left;
}
</style>
