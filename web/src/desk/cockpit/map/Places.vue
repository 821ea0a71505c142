<script setup lang="ts">
import { computed, inject, ref } from 'vue'
import { useQuery } from '../../../api/query'
import type { Overview } from '../../../api/types'
import { figureWords, formatCount } from '../../../district/figures'
import { nameRow, splitByLevel, tierOf } from '../../../district/figures/rows'
import { listPath } from '../../../district/placeLabel'
import { projectDistrict } from '../../../map/shapes'
import Chips from '../../../ui/Chips.vue'
import { toOptions } from '../../../ui/options'
import { ownArea } from '../area'
import FigureLink from '../FigureLink.vue'
import { currentCasesUrl, IS_WALL, TABLES_PATH } from '../links'
import { countNow, shortName } from '../overview'
import Panel from '../Panel.vue'
import { t } from '../words'
import DistrictMap from './DistrictMap.vue'
import type { Tier } from './shades'
import Tiles from './Tiles.vue'

/**
 * Shows the open cases by place: as a map (or tiles, if there are no outlines), and as a list that adds up to the
 * total. A wall display shows only the map, or else only the list.
 */
const props = defineProps<{ overview: Overview }>()
const MAX_ROWS = 5
const isWall = inject(IS_WALL, false)

const area = ownArea()
const isCommunity = area?.scope === 'community'
const listedTier: Tier = isCommunity ? 'grid' : 'community'
const tier = ref<Tier>(listedTier)
const key = computed(() => (tier.value === 'grid' ? 'grids' : 'communities'))
const { data: outlines, error } = useQuery(() => '/reference/outlines', { skipRefreshAll: true })
const drawing = computed(() => {
  const isShown = (code: string) => !area || listPath(code).some(each => each.code === area.group)
  const features = outlines.value?.features.filter(({ properties }) => isShown(properties.code))
  return features?.length ? projectDistrict({ ...outlines.value!, features }) : null
})
const hasOutlines = computed(() => !!drawing.value?.[key.value].length)
const isFictional = computed(() => outlines.value?.features.some(({ properties }) => properties.fictional))

const drawn = computed(() => splitByLevel(props.overview[key.value], tier.value)[0])

const total = computed(() => countNow(props.overview, 'cases'))
const rows = computed(() => {
  const [atTier, aboveTier] = splitByLevel(props.overview[isCommunity ? 'grids' : 'communities'], listedTier)
  return { atTier, aboveTier }
})
/** The rows of wider places. The district's list counts streets under the rest, since there may be dozens. */
const wider = computed(() => rows.value.aboveTier.filter(({ group }) => area || tierOf(group) !== 'street'))
/** The district's busiest communities. A street's villages and a community's grids are not ranked. */
const busiest = computed(() =>
  area
    ? rows.value.atTier
    : [...rows.value.atTier]
        .sort((a, b) => b.open - a.open || a.group.localeCompare(b.group))
        .slice(0, MAX_ROWS - wider.value.length),
)
const listed = computed(() => [...busiest.value, ...wider.value])
const rest = computed(() => listed.value.reduce((left, { open }) => left - open, total.value))
</script>

<template>
  <Panel class="places" :heading="t.openByPlace" :note="hasOutlines && isFictional ? t.invented : undefined">
    <template v-if="!isWall && !area" #end>
      <Chips v-model="tier" class="tiers unprinted" :label="t.divideBy" :options="toOptions(t.tiers)" />
      <a :href="TABLES_PATH" class="unprinted">{{ t.tables }}</a>
    </template>
    <div class="both" :class="{ single: isWall }">
      <DistrictMap
        v-if="drawing && hasOutlines"
        :drawing="drawing"
        :tier="tier"
        :counts="drawn"
        :named="busiest.map(({ group }) => group)"
      />
      <template v-else-if="!isWall">
        <Tiles v-if="outlines || error" :tier="tier" :counts="drawn" />
        <div v-else />
      </template>
      <table v-if="!isWall || !hasOutlines" class="table numeric">
        <thead>
          <tr>
            <th scope="col">{{ t.tiers[listedTier] }}</th>
            <th scope="col">{{ figureWords.names.open }}</th>
          </tr>
        </thead>
        <tbody>
          <tr v-for="({ group, open }, index) in listed" :key="group" :class="{ soft: index >= busiest.length }">
            <th scope="row">{{ nameRow(group, listedTier, shortName) }}</th>
            <td class="count">
              <FigureLink
                :value="open"
                :label="`${nameRow(group, listedTier, shortName)} ${figureWords.names.open}`"
                :formula="figureWords.definitions.open"
                :href="currentCasesUrl({ [listedTier]: group })"
              />
            </td>
          </tr>
          <tr v-if="rest" class="soft">
            <th scope="row">
              {{ figureWords.others(overview.communities.length - listed.length) }}
            </th>
            <td><FigureLink :value="rest" :label="t.theRest" :formula="t.tables" :href="TABLES_PATH" /></td>
          </tr>
        </tbody>
        <tfoot>
          <tr class="soft">
            <th scope="row">{{ area ? t.wholeArea[area.scope] : figureWords.district }}</th>
            <td>
              <FigureLink
                :value="total"
                :label="figureWords.names.open"
                :formula="figureWords.definitions.open"
                :href="currentCasesUrl({})"
              >
                {{ formatCount(total) }}
              </FigureLink>
            </td>
          </tr>
        </tfoot>
      </table>
    </div>
  </Panel>
</template>

<style scoped>
.both {
  display: grid;
  gap: var(--gap-4);
  overflow-y: auto;
  grid-template-columns: minmax(0, 1fr);
}
.both :deep([data-shade='1']) {
  --shade: var(--map-1);
}
.both :deep([data-shade='2']) {
  --shade: var(--map-2);
}
.both :deep([data-shade='3']) {
  --shade: var(--map-4);
}
.both :deep([data-shade='4']) {
  --shade: var(--river);
  --on-shade: var(--on-river);
}
.tiers {
  margin: calc(-1 * var(--gap-1)) 0;
}
table {
  margin: auto 0;
}
.table th,
.table td {
  padding-top: var(--row-pad, var(--gap-1));
  padding-bottom: var(--row-pad, var(--gap-1));
}
.count {
  font-weight: 700;
}
@media print, (min-width: 60rem) {
  .both {
    grid-template: minmax(0, 1fr) / minmax(0, 1fr) 9em;
  }
  .single {
    grid-template-columns: minmax(0, 1fr);
  }
  .both:not(.single) th {
    max-width: 6.5em;
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
}
</style>
