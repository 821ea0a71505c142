<script setup lang="ts">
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
import { choice, listAddress, progressOf, spotName, spotOf } from './matters'
import Standing from './Standing.vue'

/** The public matters of a place, as a list and a map. One answer has them all, so choosing among them asks nothing. */
const STEP = 30
const length = ref(STEP)

function show(place: string) {
  if (place !== choice.place) Object.assign(choice, { place, category: '', spot: '', progress: '' })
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

const options = (pairs: [string, string][]) =>
  [...new Map(pairs)].sort(([, one], [, other]) => one.localeCompare(other, 'zh', { numeric: true }))
const categories = computed(() => options(all.value.map(({ category }) => [category, named(names.value, category)])))
const spots = computed(() =>
  options(
    all.value.flatMap((each): [string, string][] => [
      [spotOf(each), spotName(each, names.value)],
      [each.grid, named(names.value, each.grid)],
    ]),
  ),
)
</script>

<template>
  <Frame back="/">
    <div class="stack">
      <h1>{{ t.title }}<template v-if="found?.grid"> · {{ named(names, found.grid) }}</template></h1>
      <p class="soft">{{ t.how }}</p>
      <div class="filters">
        <label class="field"><span class="label">{{ t.community }}</span>
          <select class="input" :value="found ? (found.community ?? '') : choice.place" @change="show(($event.target as HTMLSelectElement).value)">
            <option value="">{{ t.district }}</option>
            <option v-for="each in communities?.items.filter(one => !one.street_office)" :key="each.code" :value="each.code">{{ nameOf(each) }}</option>
          </select>
        </label>
        <label class="field"><span class="label">{{ t.place }}</span>
          <select v-model="choice.spot" class="input">
            <option value="">{{ t.all }}</option>
            <option v-for="[code, name] in spots" :key="code" :value="code">{{ name }}</option>
          </select>
        </label>
        <label class="field"><span class="label">{{ t.category }}</span>
          <select v-model="choice.category" class="input">
            <option value="">{{ t.all }}</option>
            <option v-for="[code, name] in categories" :key="code" :value="code">{{ name }}</option>
          </select>
        </label>
        <label class="field"><span class="label">{{ t.progress }}</span>
          <select v-model="choice.progress" class="input">
            <option value="">{{ t.all }}</option>
            <option v-for="(name, code) in t.progresses" :key="code" :value="code">{{ name }}</option>
          </select>
        </label>
      </div>
      <div class="choice" role="radiogroup" :aria-label="t.shownAs">
        <label v-for="asMap in [false, true]" :key="`${asMap}`"><input v-model="choice.asMap" class="unseen" type="radio" name="as" :value="asMap"><span class="button">{{ asMap ? t.map : t.list }}</span></label>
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
                <p class="soft">{{ [isHere(each) && t.here, spotName(each, names), formatRelative(Date.parse(each.reported_at)), words.supporters(each.reports)].filter(Boolean).join(' · ') }}</p>
                <Standing :matter="each" />
              </div>
              <img v-if="each.preview" :src="each.preview" alt="" width="64" height="64">
            </a>
          </li>
        </ul>
        <button v-if="shown.length > length" type="button" class="button" @click="length += STEP">{{ words.showMore }}</button>
        <p v-else-if="found?.more" class="soft">{{ t.more }}</p>
      </Listing>
      <button v-if="found?.grid && found.community" type="button" class="button" @click="show(found.community)">{{ t.wholeCommunity(named(names, found.community)) }}</button>
      <a v-if="!hasDesk" href="/report" class="button">{{ t.report }}</a>
    </div>
  </Frame>
</template>

<style scoped>
.filters {
  display: grid;
  gap: var(--gap-2) var(--gap-3);
  grid-template-columns: repeat(auto-fit, minmax(min(100%, 8.5rem), 1fr));
}
.filters select {
  min-width: 0;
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
