<script setup lang="ts">
import SelectField from '../../forms/SelectField.vue'
import { computed, ref, watch } from 'vue'
import { read } from '../../api/answers'
import { Problem } from '../../api/call'
import { url } from '../../api/routes'
import type { PublicMatter } from '../../api/types'
import { t } from '../../case/public/words'
import { neighbourhood } from '../../place/chosen'
import { hasDesk } from '../../router/router'
import { account } from '../../session/session'
import { formatRelative } from '../../time/format'
import Listing from '../../ui/Listing.vue'
import { named, nameOf, words } from '../../words/words'
import Frame from '../Frame.vue'
import MatterMap from './MatterMap.vue'
import { choice, listAddress, NO_FILTERS, progressOf, spotName, spotOf } from './matters'
import Standing from './Standing.vue'

/** The public matters of a place, as a list and a map. One answer has them all, so choosing among them asks nothing. */
const STEP = 30
const length = ref(STEP)
const showsFilters = ref(false)
const filterCount = computed(() => [choice.spot, choice.category, choice.progress].filter(Boolean).length)

function show(place: string) {
  if (place !== choice.place) Object.assign(choice, { place, ...NO_FILTERS })
  history.replaceState(history.state, '', listAddress(place))
}
show(
  new URLSearchParams(location.search).get('place') ?? choice.place ?? account.value?.community ?? neighbourhood.value,
)
watch(choice, () => (length.value = STEP))

const reading = read(() => url('/nearby', { place: choice.place || null }))
const communities = read(() => url('/reference/places', { tier: 'community' })).answer
const found = reading.answer
const names = computed(() => found.value?.names)
const isUnknown = computed(
  () => reading.problem.value instanceof Problem && [400, 404].includes(reading.problem.value.status),
)

const isHere = ({ building }: PublicMatter) => !!building && !!found.value?.within?.includes(building.code)
const all = computed(() =>
  [...(found.value?.items ?? [])].sort((one, other) => Number(isHere(other)) - Number(isHere(one))),
)
const mapped = computed(() =>
  all.value.filter(
    each => ['', each.category].includes(choice.category) && ['', progressOf(each)].includes(choice.progress),
  ),
)
const shown = computed(() => mapped.value.filter(each => ['', spotOf(each), each.grid].includes(choice.spot)))

/** Turn pairs of code and name into distinct, sorted options that start with "All". */
function toOptions(pairs: [code: string, name: string][]) {
  const options = [...new Map(pairs)].map(([value, label]) => ({ value, label }))
  options.sort((one, other) => one.label.localeCompare(other.label, 'zh', { numeric: true }))
  return [{ value: '', label: t.all }, ...options]
}
const categoryOptions = computed(() =>
  toOptions(all.value.map(({ category }) => [category, named(names.value, category)])),
)
const locationOptions = computed(() =>
  toOptions(
    all.value.flatMap((matter): [string, string][] => [
      [spotOf(matter), spotName(matter, names.value)],
      [matter.grid, named(names.value, matter.grid)],
    ]),
  ),
)
const selectedCommunity = computed({ get: () => (found.value ? found.value.community : choice.place) ?? '', set: show })

function formatDetails(matter: PublicMatter): string {
  const age = formatRelative(Date.parse(matter.reported_at))
  const parts = [isHere(matter) && t.here, spotName(matter, names.value), age, words.supporters(matter.reports)]
  return parts.filter(Boolean).join(' · ')
}
</script>

<template>
  <Frame back="/">
    <div class="stack">
      <h1>{{ t.title }}<template v-if="found?.grid"> · {{ named(names, found.grid) }}</template></h1>
      <div class="wrap filters">
        <SelectField v-model="selectedCommunity" :label="t.community" hide-label>
          <option value="">{{ t.district }}</option>
          <option v-for="each in communities?.items.filter(place => !place.street_office)" :key="each.code" :value="each.code">{{ nameOf(each) }}</option>
        </SelectField>
        <button type="button" class="button" :aria-expanded="showsFilters" @click="showsFilters = !showsFilters">{{ t.filter(filterCount) }}</button>
        <button type="button" class="button" @click="choice.asMap = !choice.asMap">{{ choice.asMap ? t.list : t.map }}</button>
      </div>
      <div v-if="showsFilters" class="wrap filters">
        <SelectField v-model="choice.spot" :label="t.place" :options="locationOptions" />
        <SelectField v-model="choice.category" :label="t.category" :options="categoryOptions" />
        <SelectField v-model="choice.progress" :label="t.progress" :options="{ '': t.all, ...t.progresses }" />
      </div>
      <template v-if="choice.asMap && found">
        <MatterMap :key="found.grid ?? found.community ?? ''" :matters="mapped" :names="names" :grid="found.grid ?? found.community" @chosen="choice.spot = $event" />
        <p class="soft">{{ t.mapHow }}</p>
      </template>
      <p v-if="isUnknown" role="alert" class="fault">{{ t.unknownPlace }}</p>
      <Listing v-else :reading="reading" :empty="!shown.length" :nothing="all.length ? t.nothingFits : t.nothing">
        <p v-if="shown.length" class="soft" role="status">{{ t.count(shown.length) }}</p>
        <ul v-if="shown.length" class="matters">
          <li v-for="each in shown.slice(0, length)" :key="each.case_id">
            <a :href="`/nearby/${each.case_id}`" class="card">
              <div>
                <h2>{{ named(names, each.category) }}</h2>
                <p class="soft">{{ formatDetails(each) }}</p>
                <Standing :matter="each" />
              </div>
              <img v-if="each.preview" :src="each.preview" alt="" width="64" height="64">
            </a>
          </li>
        </ul>
        <button v-if="shown.length > length" type="button" class="button" @click="length += STEP">{{ words.showMore }}</button>
        <p v-else-if="found?.more" class="soft">{{ t.more }}</p>
      </Listing>
      <button v-if="filterCount" type="button" class="button" @click="Object.assign(choice, NO_FILTERS)">{{ t.showAll }}</button>
      <button v-if="found?.grid && found.community" type="button" class="button" @click="show(found.community)">{{ t.wholeCommunity(named(names, found.community)) }}</button>
      <a v-if="!hasDesk" href="/report" class="button main">{{ t.report }}</a>
      <p class="soft">{{ t.how }}</p>
    </div>
  </Frame>
</template>

<style scoped>
.filters > .field {
  flex: 1 1 6rem;
}
.matters {
  display: grid;
  gap: var(--gap-2);
}
.matters a {
  display: flex;
  align-items: center;
  justify-content: space-between;
  color: inherit;
  text-decoration: none;
  overflow-wrap: anywhere;
}
.matters img {
  flex: none;
  width: 64px;
  height: 64px;
  border-radius: var(--round);
  object-fit: cover;
}
</style>
