<script setup lang="ts">
import { List, UserRoundPen } from '@lucide/vue'
import { computed, shallowRef, watch } from 'vue'
import { api } from '../../api/client'
import { url } from '../../api/routes'
import type { PlaceView } from '../../api/types'
import { buildingLink, personLink } from '../../district/links'
import { nameOfCode } from '../../district/names'
import { findBuilding } from '../../place/buildingOfHome'
import { isOffered, places, reloadReferenceData } from '../../session/session'
import { formatDateTime } from '../../time/format'
import ItemRow from '../../ui/ItemRow.vue'
import PageLayout from '../../ui/layout/PageLayout.vue'
import PageSection from '../../ui/layout/PageSection.vue'
import Tag from '../../ui/Tag.vue'
import { nameOf } from '../../words/words'
import CommunityPicker from './CommunityPicker.vue'
import { useDataRequests } from './dataRequests'
import { canEditRegister, estateOf, shortName } from './register'
import { t } from './words'

/** The start of the register: a community's buildings by estate, or those of one `estate`. */
const props = defineProps<{ estate?: string | undefined; notice: string }>()
const community = defineModel<string>('community', { required: true })

const requests = useDataRequests()

/** The buildings of the community's first thousand doorways and households. */
const inhabited = shallowRef(new Set<string | undefined>())
watch(
  community,
  async place => {
    const homes = (place && (await api.get(url('/homes', { place })).catch(() => null))?.items) || []
    // Buildings have been imported since this device stored its places.
    if (homes.some(({ code }) => !findBuilding(code))) await reloadReferenceData()
    if (place === community.value)
      inhabited.value = new Set(
        homes.filter(({ tier }) => tier !== 'building').map(({ code }) => findBuilding(code)?.code),
      )
  },
  { immediate: true },
)

/** Estates with registered homes come first. */
const estates = computed(() => {
  const grids = new Set(places.value.filter(each => each.parent === community.value).map(each => each.code))
  const byEstate = new Map<string, PlaceView[]>()
  for (const place of places.value)
    if (place.tier === 'building' && grids.has(place.parent ?? '') && isOffered(place))
      byEstate.set(estateOf(place), [...(byEstate.get(estateOf(place)) ?? []), place])
  const hasHomes = (buildings: PlaceView[]) => Number(buildings.some(({ code }) => inhabited.value.has(code)))
  return [...byEstate]
    .filter(([name]) => !props.estate || name === props.estate)
    .map(([name, buildings]) => ({
      name,
      buildings: buildings.sort((a, b) => nameOf(a).localeCompare(nameOf(b), 'zh', { numeric: true })),
    }))
    .sort((a, b) => hasHomes(b.buildings) - hasHomes(a.buildings))
})
</script>

<template>
  <PageLayout :heading="estate ?? nameOfCode(community)">
    <template #meta>{{ canEditRegister() ? t.browseHow : t.masked }}</template>
    <template #buttons>
      <CommunityPicker v-if="!estate" v-model="community" />
      <a class="button" href="/people#lists">
        <List />
        {{ t.overview }}
      </a>
    </template>
    <p v-if="notice" role="status">{{ notice }}</p>
    <PageSection v-if="requests.length && !estate" :heading="t.requests">
      <ul>
        <li v-for="each in requests" :key="each.request_id">
          <ItemRow
            :icon="UserRoundPen"
            :title="each.name"
            :facts="[t.wishes[each.kind], formatDateTime(each.asked_at)]"
            :to="personLink(each.person_id)"
          >
            <Tag tone="wait">{{ t.waits[each.state] }}</Tag>
          </ItemRow>
        </li>
      </ul>
    </PageSection>
    <p v-if="!estates.length" class="soft" role="status" data-empty>{{ t.noBuildings }}</p>
    <PageSection
      v-for="{ name, buildings } in estates"
      :key="name"
      :heading="estate ? t.buildings : name"
      :note="t.buildingCount(buildings.length)"
    >
      <div v-for="grid in new Set(buildings.map(each => each.parent))" :key="grid ?? ''" class="grid-row">
        <p class="soft">{{ nameOfCode(grid) }}</p>
        <ul>
          <li v-for="each in buildings.filter(({ parent }) => parent === grid)" :key="each.code">
            <a class="button" :href="buildingLink(each.code)" :aria-label="nameOf(each)">
              {{ shortName(nameOf(each), name) }}
            </a>
          </li>
        </ul>
      </div>
    </PageSection>
  </PageLayout>
</template>

<style scoped>
.grid-row {
  display: grid;
  align-items: baseline;
  gap: var(--gap-1) var(--gap-4);
  padding-top: 0.625rem;
  border-top: 1px solid var(--hair);
}
.grid-row ul {
  display: flex;
  flex-wrap: wrap;
  gap: var(--gap-2);
}
.grid-row .button {
  min-width: 5rem;
  font-weight: 400;
}
@media (min-width: 48rem) {
  .grid-row {
    grid-template-columns: 9rem minmax(0, 1fr);
  }
}
</style>
