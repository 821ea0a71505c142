<script setup lang="ts">
import { computed, defineAsyncComponent, nextTick, ref, watch } from 'vue'
import { useAction } from '../../api/action'
import { api } from '../../api/client'
import { HomeSearchLimits } from '../../api/lengths'
import { url } from '../../api/routes'
import type { DataRequestItem, PersonView } from '../../api/types'
import { t as canvass } from '../../care/canvass/words'
import { communities, nameOfCode, readNames } from '../../district/names'
import AppForm from '../../forms/AppForm.vue'
import { useForm } from '../../forms/form'
import TextField from '../../forms/TextField.vue'
import { findBuilding } from '../../place/buildingOfHome'
import { useChoice } from '../../router/choice'
import { account, hasRole, isOffered, places, reloadReferenceData } from '../../session/session'
import { formatDateTime } from '../../time/format'
import { useKeys } from '../../ui/keys'
import { nameOf, words } from '../../words/words'
import Panes from '../Panes.vue'
import Rows, { type Row } from '../Rows.vue'
import HomePage from './HomePage.vue'
import PersonPage from './PersonPage.vue'
import { findCommunityCode, searchRegister, canEditRegister, canSeeFacts, type SearchResults } from './register'
import { t } from './words'

// 居民: the homes of a community, who lives in them, and who owns them.

const ResidentTable = defineAsyncComponent(() => import('../lists/ResidentTable.vue'))
const CommunityCounts = defineAsyncComponent(() => import('../lists/CommunityCounts.vue'))
/** Wide screens show the overview whenever nothing is chosen; narrow ones open it by this key. */
const OVERVIEW = 'lists'

const canEdit = canEditRegister()
const { chosen, choose } = useChoice()
const form = useForm({ draft: false, initial: { query: '' }, keepValues: true })
const { values } = form
const results = ref<SearchResults | null>(null)
const person = ref<PersonView | null>(null)
const loading = useAction({ concurrent: true })
const goneNotice = ref('')
const searchField = ref<{ focus(): void }>()

const ownCommunity = account.value?.community
/** District staff have no community of their own, and pick one. */
const community = ref(ownCommunity ?? '')
const communityOptions = computed(() => communities.value.filter(isOffered))
void readNames()
if (!ownCommunity) {
  watch(communityOptions, all => (community.value ||= findCommunityCode(chosen.value) ?? all[0]?.code ?? ''), {
    immediate: true,
  })
}

/** Residents' open requests to correct or delete their data. */
const dataRequests = ref<DataRequestItem[]>([])
const loadDataRequests = async () => {
  if (canEdit) dataRequests.value = (await api.get('/data-requests').catch(() => null))?.items ?? dataRequests.value
}
void loadDataRequests()
/** One row for each resident with an open request. */
const requestRows = computed<Row[]>(() =>
  [...new Map(dataRequests.value.map(each => [each.person_id, each])).values()].map(each => ({
    key: each.person_id,
    name: each.name,
    hint: `${t.wishes[each.kind]} · ${formatDateTime(each.asked_at)}`,
    state: t.waits[each.state] ?? '',
    waits: true,
  })),
)

/** `chosen` is either a person's UUID or a home's code. */
const isPersonSelected = computed(() => /^[\da-f]{8}-[\da-f]{4}-/.test(chosen.value))
/** The community's first thousand doorways and households; their buildings are listed first. */
const homeCodes = ref<string[]>([])
watch(
  community,
  async place => {
    const homes = place ? await api.get(url('/homes', { place })).catch(() => null) : null
    if (place === community.value)
      homeCodes.value = homes?.items.filter(({ tier }) => tier !== 'building').map(({ code }) => code) ?? []
    // Buildings have been imported since this device stored its places.
    if (homes?.items.some(({ code }) => !findBuilding(code))) void reloadReferenceData()
  },
  { immediate: true },
)
/** The community's buildings, those with registered homes first. */
const buildingRows = computed<Row[]>(() => {
  const grids = new Map(
    places.value.filter(each => each.tier === 'grid' && each.parent === community.value).map(each => [each.code, each]),
  )
  const inhabited = new Set(homeCodes.value.map(code => findBuilding(code)?.code))
  return places.value
    .filter(each => each.tier === 'building' && grids.has(each.parent ?? '') && isOffered(each))
    .sort((a, b) => Number(inhabited.has(b.code)) - Number(inhabited.has(a.code)))
    .map(each => ({ key: each.code, name: nameOf(each), hint: nameOf(grids.get(each.parent!)) }))
})
const groups = computed(() => {
  if (results.value)
    return [
      { name: t.people, rows: results.value.people },
      { name: t.addresses, rows: results.value.homes },
    ].filter(({ rows }) => rows.length)
  const buildingGroup = { name: canEdit ? t.buildings : t.allBuildings, rows: buildingRows.value }
  return requestRows.value.length ? [{ name: t.requests, rows: requestRows.value }, buildingGroup] : [buildingGroup]
})
const rows = computed(() => groups.value.flatMap(group => group.rows))
/** The row of the selected item, or else of its household or building. */
const highlightedKey = computed(() => {
  const home = isPersonSelected.value ? person.value?.household : chosen.value
  return (
    [chosen.value, home, home && findBuilding(home)?.code].find(key => rows.value.some(row => row.key === key)) ?? ''
  )
})

const showsOverview = computed(() => !chosen.value || chosen.value === OVERVIEW)
/** Each deletion or move to another community discards the loaded list, which may have the person on it. */
const goneCount = ref(0)

async function search() {
  // Deselect first, so that nobody acts on the previous person by mistake while the search runs.
  choose('')
  results.value = await searchRegister(values.query.trim())
  if (rows.value.length === 1) choose(rows.value[0]!.key)
}

const loadPerson = () =>
  loading.run(async () => {
    const response = await api.get(url('/people/{person_id}', { person_id: chosen.value }))
    if (response.person_id === chosen.value) person.value = response
  })
const refresh = () => Promise.all([loadPerson(), loadDataRequests()])
function onPersonGone(notice: string) {
  goneNotice.value = notice
  goneCount.value += 1
  results.value = null
  choose('')
  void loadDataRequests()
}
watch([person, communityOptions], ([resident]) => {
  const residentCommunity = findCommunityCode(resident?.household ?? '')
  if (!ownCommunity && residentCommunity) community.value = residentCommunity
})
watch(
  chosen,
  () => {
    person.value = null
    if (chosen.value) goneNotice.value = ''
    if (isPersonSelected.value) void loadPerson()
  },
  { immediate: true },
)
watch(
  () => values.query,
  query => {
    if (!query) results.value = null
  },
)

function moveSelection(offset: number) {
  const index = rows.value.findIndex(({ key }) => key === highlightedKey.value)
  const next = rows.value[Math.min(Math.max(index + offset, 0), rows.value.length - 1)]
  if (!next) return
  // Keyboard navigation adds no history entries.
  history.replaceState(null, '', `${location.pathname}#${next.key}`)
  chosen.value = next.key
  void nextTick(() => document.querySelector('.found [aria-current=true]')?.scrollIntoView({ block: 'nearest' }))
}
useKeys([
  { keys: ['j', 'arrowdown'], name: () => t.next, handler: () => moveSelection(1) },
  { keys: ['k', 'arrowup'], name: () => t.previous, handler: () => moveSelection(-1) },
  ...(canEdit ? [{ keys: ['f'], name: () => t.search, handler: () => searchField.value?.focus() }] : []),
])
</script>

<template>
  <Panes :title="t.title" :chosen="!!chosen" @back="choose('')">
    <template #list>
      <div class="tools">
        <a v-if="hasRole('clerk')" class="button" href="/desk/canvasses">{{ canvass.title }}</a>
        <AppForm
          v-if="canEdit"
          :form="form"
          :action="search"
          :submit-label="t.search"
          class="inline"
          role="search"
          secondary
        >
          <TextField
            v-model="values.query"
            name="query"
            :label="t.find"
            ref="searchField"
            hide-label
            type="search"
            :placeholder="t.find"
            v-bind="HomeSearchLimits.address"
            required
          />
        </AppForm>
        <select v-else v-model="community" class="input" :aria-label="t.community">
          <option v-for="each in communityOptions" :key="each.code" :value="each.code">{{ nameOf(each) }}</option>
        </select>
        <p class="soft">{{ canEdit ? t.findHow : t.masked }}</p>
        <button type="button" class="button" @click="choose(OVERVIEW)">{{ t.overview }}</button>
      </div>
      <p v-if="!rows.length" class="aside" role="status" data-empty>{{ results ? t.nobody : t.noBuildings }}</p>
      <div v-else class="found">
        <div v-for="group in groups" :key="group.name">
          <h2>
            {{ group.name }}
            <span class="soft">
              {{ group.rows.length }}{{ group.name === t.addresses && results?.hasMore ? '+' : '' }}
            </span>
          </h2>
          <Rows :rows="group.rows" :chosen="highlightedKey" @choose="choose" />
        </div>
      </div>
    </template>

    <p v-if="goneNotice" class="overview" role="status">{{ goneNotice }}</p>
    <KeepAlive :key="goneCount">
      <ResidentTable
        v-if="showsOverview && canSeeFacts()"
        class="overview"
        :title="nameOfCode(community)"
        :within="[community]"
        @choose="choose"
      />
    </KeepAlive>
    <CommunityCounts v-if="showsOverview && !canSeeFacts()" :key="community" class="overview" :community="community" />
    <PersonPage
      v-if="isPersonSelected && person"
      :person="person"
      :requests="dataRequests.filter(each => each.person_id === chosen)"
      @changed="refresh"
      @deleted="onPersonGone(t.isDeleted)"
      @left="onPersonGone"
      @choose="choose"
    />
    <HomePage v-else-if="!showsOverview && !isPersonSelected" :key="chosen" :code="chosen" @choose="choose" />
    <p v-else-if="isPersonSelected" class="aside" role="status">{{ loading.error || words.loading }}</p>
  </Panes>
</template>

<style scoped>
.overview {
  padding: var(--gap-4);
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
