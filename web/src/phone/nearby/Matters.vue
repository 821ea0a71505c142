<script setup lang="ts">
import { BookOpen, Newspaper } from '@lucide/vue'
import { computed, ref, watch } from 'vue'
import { Problem } from '../../api/call'
import { useQuery } from '../../api/query'
import { url } from '../../api/routes'
import type { PublicMatter } from '../../api/types'
import { t } from '../../case/public/words'
import SelectField from '../../forms/SelectField.vue'
import PlaceOptions from '../../pickers/PlaceOptions.vue'
import { neighbourhood } from '../../place/neighbourhood'
import { hasDesk } from '../../router/router'
import { account } from '../../session/session'
import { formatRelative } from '../../time/format'
import Listing from '../../ui/Listing.vue'
import { named, words } from '../../words/words'
import Frame from '../Frame.vue'
import { groupCategories } from './categoryGroups'
import MatterMap from './MatterMap.vue'
import { filters, nearbyPath, NO_FILTERS, progressGroup, locationName, locationCode } from './matters'
import MatterStatus from './MatterStatus.vue'
import { t as links } from './words'

// A place's public matters, as a list and a map. They arrive in one response and are filtered locally.

const PAGE_SIZE = 30
const visibleCount = ref(PAGE_SIZE)
const showsFilters = ref(false)
const filterCount = computed(() => [filters.spot, filters.category, filters.progress].filter(Boolean).length)

function selectPlace(place: string) {
  if (place !== filters.place) Object.assign(filters, { place, ...NO_FILTERS })
  history.replaceState(history.state, '', nearbyPath(place))
}
selectPlace(
  new URLSearchParams(location.search).get('place') ?? filters.place ?? account.value?.community ?? neighbourhood.value,
)
watch(filters, () => (visibleCount.value = PAGE_SIZE))

const nearbyQuery = useQuery(() => url('/nearby', { place: filters.place || null }))
const communities = useQuery(() => url('/reference/places', { tier: 'community' })).data
const nearby = nearbyQuery.data
const names = computed(() => nearby.value?.names)
const isUnknownPlace = computed(
  () => nearbyQuery.error.value instanceof Problem && [400, 404].includes(nearbyQuery.error.value.status),
)

const isInSelectedBuilding = ({ building }: PublicMatter) =>
  !!building && !!nearby.value?.within?.includes(building.code)
/** The unfiltered matters, those in the selected building first. */
const allMatters = computed(() =>
  [...(nearby.value?.items ?? [])].sort(
    (one, other) => Number(isInSelectedBuilding(other)) - Number(isInSelectedBuilding(one)),
  ),
)
const passesFilter = (filter: string, ...values: unknown[]) => filter === '' || values.includes(filter)
const mattersOnMap = computed(() =>
  allMatters.value.filter(
    each => passesFilter(filters.category, each.category) && passesFilter(filters.progress, progressGroup(each)),
  ),
)
const mattersInList = computed(() =>
  mattersOnMap.value.filter(each => passesFilter(filters.spot, locationCode(each), each.grid)),
)

/** Turn pairs of code and name into distinct, sorted options that start with "All". */
function toOptions(pairs: [code: string, name: string][]) {
  const options = [...new Map(pairs)].map(([value, label]) => ({ value, label }))
  options.sort((one, other) => one.label.localeCompare(other.label, 'zh', { numeric: true }))
  return [{ value: '', label: t.all }, ...options]
}
const categoryGroups = computed(() => groupCategories(allMatters.value, names.value))
const locationOptions = computed(() =>
  toOptions(
    allMatters.value.flatMap((matter): [string, string][] => [
      [locationCode(matter), locationName(matter, names.value)],
      [matter.grid, named(names.value, matter.grid)],
    ]),
  ),
)
const selectedCommunity = computed({
  get: () => (nearby.value ? nearby.value.community : filters.place) ?? '',
  set: selectPlace,
})

function formatDetails(matter: PublicMatter): string {
  const age = formatRelative(Date.parse(matter.reported_at))
  const parts = [
    isInSelectedBuilding(matter) && t.here,
    locationName(matter, names.value),
    age,
    matter.households && words.households(matter.households),
  ]
  return parts.filter(Boolean).join(' · ')
}
</script>

<template>
  <Frame :title="t.title" :subtitle="nearby?.grid ? named(names, nearby.grid) : undefined" back="/">
    <div class="stack">
      <div class="wrap published">
        <a v-if="selectedCommunity" class="button" :href="`/public/communities/${selectedCommunity}/reports`">
          <BookOpen />
          {{ links.affairs }}
        </a>
        <a class="button" href="/public/">
          <Newspaper />
          {{ links.site }}
        </a>
      </div>
      <div class="wrap filters">
        <SelectField v-model="selectedCommunity" :label="t.community" hide-label>
          <option value="">{{ t.district }}</option>
          <PlaceOptions :places="communities?.items" />
        </SelectField>
        <button type="button" class="button" :aria-expanded="showsFilters" @click="showsFilters = !showsFilters">
          {{ t.filter(filterCount) }}
        </button>
        <button type="button" class="button" @click="filters.asMap = !filters.asMap">
          {{ filters.asMap ? t.list : t.map }}
        </button>
      </div>
      <div v-if="showsFilters" class="wrap filters">
        <SelectField v-model="filters.spot" :label="t.place" :options="locationOptions" />
        <SelectField v-model="filters.category" :label="t.category">
          <option value="">{{ t.all }}</option>
          <optgroup v-for="group in categoryGroups" :key="group.label" :label="group.label">
            <option v-for="each in group.options" :key="each.value" :value="each.value">{{ each.label }}</option>
          </optgroup>
        </SelectField>
        <SelectField v-model="filters.progress" :label="t.progress" :options="{ '': t.all, ...t.progresses }" />
      </div>
      <template v-if="filters.asMap && nearby">
        <MatterMap
          :key="nearby.grid ?? nearby.community ?? ''"
          :matters="mattersOnMap"
          :names="names"
          :grid="nearby.grid ?? nearby.community"
          @chosen="filters.spot = $event"
        />
        <p class="soft">{{ t.mapHow }}</p>
      </template>
      <p v-if="isUnknownPlace" role="alert" class="fault">{{ t.unknownPlace }}</p>
      <Listing
        v-else
        :query="nearbyQuery"
        :empty="!mattersInList.length"
        :empty-text="allMatters.length ? t.nothingFits : t.nothing"
      >
        <p v-if="mattersInList.length" class="soft" role="status">{{ t.count(mattersInList.length) }}</p>
        <ul v-if="mattersInList.length" class="card rows matters">
          <li v-for="each in mattersInList.slice(0, visibleCount)" :key="each.case_id">
            <a :href="`/nearby/${each.case_id}`">
              <div>
                <h2>{{ named(names, each.category) }}</h2>
                <p class="soft">{{ formatDetails(each) }}</p>
                <MatterStatus :matter="each" />
              </div>
              <img v-if="each.preview" :src="each.preview" alt="" width="64" height="64" />
            </a>
          </li>
        </ul>
        <button
          v-if="mattersInList.length > visibleCount"
          type="button"
          class="button"
          @click="visibleCount += PAGE_SIZE"
        >
          {{ words.showMore }}
        </button>
        <p v-else-if="nearby?.more" class="soft">{{ t.more }}</p>
      </Listing>
      <button v-if="filterCount" type="button" class="button" @click="Object.assign(filters, NO_FILTERS)">
        {{ t.showAll }}
      </button>
      <button
        v-if="nearby?.grid && nearby.community"
        type="button"
        class="button"
        @click="selectPlace(nearby.community)"
      >
        {{ t.wholeCommunity(named(names, nearby.community)) }}
      </button>
      <a v-if="!hasDesk" href="/report" class="button main">{{ t.report }}</a>
      <p class="soft">{{ t.how }}</p>
    </div>
  </Frame>
</template>

<style scoped>
.filters > .field {
  flex: 1 1 6rem;
  min-width: 0;
}
.published .button {
  --button-fill: var(--paper);
  flex: 1 1 auto;
}
.matters h2 {
  font-size: var(--size-m);
  font-weight: 600;
}
.matters a {
  display: flex;
  align-items: center;
  justify-content: space-between;
  gap: var(--gap-3);
  padding: var(--gap-3) var(--gap-4);
  outline-offset: -3px;
  color: inherit;
  text-decoration: none;
}
.matters img {
  flex: none;
  width: 64px;
  height: 64px;
  border-radius: var(--round);
  object-fit: cover;
}
</style>
