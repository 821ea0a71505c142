<script setup lang="ts">
import { computed, nextTick, ref, watch } from 'vue'
import { useAction } from '../../api/action'
import { api } from '../../api/client'
import { HomeSearchLimits } from '../../api/lengths'
import { url } from '../../api/routes'
import type { DataRequestItem, PersonView } from '../../api/types'
import { communities, readNames } from '../../district/names'
import { useChoice } from '../../router/choice'
import { account, isOffered, places } from '../../session/session'
import { formatDateTime } from '../../time/format'
import { useKeys } from '../../ui/keys'
import { nameOf, words } from '../../words/words'
import Panes from '../Panes.vue'
import Rows, { type Row } from '../Rows.vue'
import { buildingOf, communityOf, find, isKeeper, type Found } from './found'
import HomePage from './HomePage.vue'
import PersonPage from './PersonPage.vue'
import { t } from './words'

/** 居民: the homes of a community, who lives in them, and who owns them. */
const keeps = isKeeper()
const { chosen, choose } = useChoice()
const typed = ref('')
const found = ref<Found | null>(null)
const person = ref<PersonView | null>(null)
const loading = useAction({ concurrent: true })
const deleted = ref('')
const field = ref<HTMLInputElement>()

const ownCommunity = account.value?.community
/** Whoever oversees the district looks into one community after another. */
const community = ref(ownCommunity ?? '')
const offered = computed(() => communities.value.filter(isOffered))
if (!ownCommunity) {
  void readNames()
  watch(offered, all => (community.value ||= communityOf(chosen.value) ?? all[0]?.code ?? ''), { immediate: true })
}

/** What people ask about their data: whoever keeps the records answers. */
const requests = ref<DataRequestItem[]>([])
const readRequests = async () => {
  if (keeps) requests.value = (await api.get('/data-requests').catch(() => null))?.items ?? requests.value
}
void readRequests()
const asking = computed<Row[]>(() =>
  [...new Map(requests.value.map(each => [each.person_id, each])).values()].map(each => ({
    key: each.person_id,
    name: each.name,
    hint: `${t.wishes[each.kind]} · ${formatDateTime(each.asked_at)}`,
    state: t.waits[each.state] ?? '',
    waits: true,
  })),
)

const isPerson = computed(() => /^[\da-f]{8}-[\da-f]{4}-/.test(chosen.value))
/** The community's first thousand doorways and households; their buildings are listed first. */
const dwellings = ref<string[]>([])
watch(
  community,
  async place => {
    const homes = place ? await api.get(url('/homes', { place })).catch(() => null) : null
    if (place === community.value)
      dwellings.value = homes?.items.filter(({ tier }) => tier !== 'building').map(({ code }) => code) ?? []
  },
  { immediate: true },
)
const buildings = computed<Row[]>(() => {
  const grids = new Map(
    places.value.filter(each => each.tier === 'grid' && each.parent === community.value).map(each => [each.code, each]),
  )
  const inhabited = new Set(dwellings.value.map(code => buildingOf(code)?.code))
  return places.value
    .filter(each => each.tier === 'building' && grids.has(each.parent ?? '') && isOffered(each))
    .sort((one, other) => Number(inhabited.has(other.code)) - Number(inhabited.has(one.code)))
    .map(each => ({ key: each.code, name: nameOf(each), hint: nameOf(grids.get(each.parent!)) }))
})
const groups = computed(() =>
  found.value
    ? [
        { name: t.people, rows: found.value.people },
        { name: t.addresses, rows: found.value.homes },
      ].filter(({ rows }) => rows.length)
    : [
        { name: t.requests, rows: asking.value },
        { name: keeps ? t.buildings : t.allBuildings, rows: buildings.value },
      ].filter(({ rows }, at) => at || rows.length),
)
const rows = computed(() => groups.value.flatMap(group => group.rows))
/** The row of what is open, or of the building in which it is. */
const current = computed(() => {
  const home = isPerson.value ? person.value?.household : chosen.value
  return [chosen.value, home, home && buildingOf(home)?.code].find(key => rows.value.some(row => row.key === key)) ?? ''
})

const search = () =>
  loading.run(async () => {
    // While the answer is on its way, the buttons of the last person must not be pressed for the next.
    choose('')
    found.value = await find(typed.value.trim())
    if (rows.value.length === 1) choose(rows.value[0]!.key)
  })

const read = () =>
  loading.run(async () => {
    const answer = await api.get(url('/people/{person_id}', { person_id: chosen.value }))
    if (answer.person_id === chosen.value) person.value = answer
  })
const refresh = () => Promise.all([read(), readRequests()])
function leave() {
  deleted.value = t.isDeleted
  found.value = null
  choose('')
  void readRequests()
}
watch([person, offered], ([who]) => {
  const home = communityOf(who?.household ?? '')
  if (!ownCommunity && home) community.value = home
})
watch(
  chosen,
  () => {
    person.value = null
    if (isPerson.value) void read()
  },
  { immediate: true },
)
watch(typed, text => !text && (found.value = null))

function move(by: number) {
  const at = rows.value.findIndex(({ key }) => key === current.value)
  const next = rows.value[Math.min(Math.max(at + by, 0), rows.value.length - 1)]
  if (!next) return
  // Moving through a list is no step that Back returns from.
  history.replaceState(null, '', `${location.pathname}#${next.key}`)
  chosen.value = next.key
  void nextTick(() => document.querySelector('.found [aria-current=true]')?.scrollIntoView({ block: 'nearest' }))
}
useKeys([
  { keys: ['j', 'arrowdown'], name: () => t.next, does: () => move(1) },
  { keys: ['k', 'arrowup'], name: () => t.previous, does: () => move(-1) },
  ...(keeps ? [{ keys: ['f'], name: () => t.search, does: () => field.value?.focus() }] : []),
])
</script>

<template>
  <Panes :title="t.title" :chosen="!!chosen" @back="choose('')">
    <template #list>
      <div class="tools">
        <form v-if="keeps" class="search" role="search" @submit.prevent="search">
          <input ref="field" v-model="typed" class="input" type="search" :aria-label="t.find" :placeholder="t.find" v-bind="HomeSearchLimits.address" autocomplete="off" required>
          <button class="button main" :disabled="loading.busy">{{ t.search }}</button>
        </form>
        <select v-else v-model="community" class="input" :aria-label="t.community"><option v-for="each in offered" :key="each.code" :value="each.code">{{ nameOf(each) }}</option></select>
        <p class="soft">{{ keeps ? t.findHow : t.masked }}</p>
      </div>
      <p v-if="loading.error && !isPerson" class="aside fault" role="alert">{{ loading.error }}</p>
      <p v-else-if="!rows.length" class="aside" role="status" data-empty>{{ keeps ? t.nobody : t.noBuildings }}</p>
      <div v-else class="found">
        <div v-for="group in groups" :key="group.name">
          <h2>{{ group.name }} <span class="soft">{{ group.rows.length }}{{ group.name === t.addresses && found?.hasMore ? '+' : '' }}</span></h2>
          <Rows :rows="group.rows" :chosen="current" @choose="choose" />
        </div>
      </div>
    </template>

    <PersonPage v-if="isPerson && person" :person="person" :requests="requests.filter(each => each.person_id === chosen)" @changed="refresh" @deleted="leave" @choose="choose" />
    <HomePage v-else-if="chosen && !isPerson" :key="chosen" :code="chosen" @choose="choose" />
    <p v-else class="aside" role="status">{{ !chosen && deleted ? deleted : chosen ? loading.error || words.loading : keeps ? t.start : t.startMasked }}</p>
  </Panes>
</template>

<style scoped>
.search {
  display: grid;
  gap: var(--gap-2);
  grid-template-columns: 1fr auto;
}
.found {
  min-height: 0;
  overflow: auto;
}
h2 {
  display: flex;
  justify-content: space-between;
  align-items: baseline;
  padding: var(--gap-3) var(--gap-4) var(--gap-1);
  font-size: var(--size-s);
}
</style>
