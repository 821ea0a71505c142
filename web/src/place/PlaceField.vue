<script setup lang="ts">
import { computed, defineAsyncComponent, ref } from 'vue'
import { ReportCaseLimits } from '../api/lengths'
import { preloadComponent } from '../lib/preload'
import Sheet from '../ui/Sheet.vue'
import { nameOf, words } from '../words/words'
import { fits, offeredPlaces, placeOf, type Home, type Place } from './place'

/**
 * Where something is: a building or a grid, a household, a pin on the map, and words. `hint` says what counts if nothing
 * is chosen; `simple` asks only for the building.
 */
defineProps<{ hint?: string; simple?: boolean }>()
const place = defineModel<Place>({ required: true })
const PlaceFinder = preloadComponent(() => import('./PlaceFinder.vue'))
const MarkPlace = defineAsyncComponent(() => import('./MarkPlace.vue'))
const Households = defineAsyncComponent(() => import('./Households.vue'))

const choosing = ref<'building' | 'household' | 'point' | null>(null)
const titles = computed(() => ({
  building: words.chooseBuilding,
  household: words.whichHousehold,
  point: words.markPlace,
}))
const chosen = computed(() => placeOf(place.value.grid))
const isMarked = computed(() => !!place.value.point && !place.value.locatedAt)
const address = computed({ get: () => place.value.address, set: typed => change({ address: typed }) })

function change(changes: Partial<Place>) {
  place.value = { ...place.value, ...changes }
  choosing.value = null
}

/** The later choice counts: a pin somewhere else is taken away. */
function choose({ key }: { key: string }) {
  const isElsewhere = isMarked.value && !fits(place.value.point!, placeOf(key)!)
  change({ grid: key, ...(key !== place.value.grid && { home: null }), ...(isElsewhere && { point: null }) })
}

const clear = () => change({ grid: null, home: null, ...(isMarked.value && { point: null }) })
const chooseHome = (home: Home | null) => change({ home })
</script>

<template>
  <div class="field" role="group" :aria-label="words.whereIsIt">
    <p class="label">{{ words.whereIsIt }}</p>
    <slot />
    <p v-if="hint && !chosen && !isMarked" class="soft">{{ hint }}</p>
    <div class="line">
      <button id="place" type="button" class="button opens" aria-haspopup="dialog" @click="choosing = 'building'">{{ nameOf(chosen) || words.chooseBuilding }}</button>
      <button v-if="chosen || isMarked" type="button" class="button plain" @click="clear">{{ words.clearPlace }}</button>
    </div>
    <button v-if="chosen?.tier === 'building' && (!simple || place.home)" type="button" class="button opens" aria-haspopup="dialog" @click="choosing = 'household'">{{ place.home ? nameOf(place.home) : words.whichHousehold }}</button>
    <template v-if="!simple">
      <button type="button" class="button opens" aria-haspopup="dialog" @click="choosing = 'point'">{{ isMarked ? words.placeMarked : words.markPlace }}</button>
      <label for="address">{{ words.where }}</label>
      <input id="address" v-model="address" class="input" v-bind="ReportCaseLimits.address" :placeholder="words.whereHow" autocomplete="off">
    </template>
    <Sheet :model-value="!!choosing" :title="titles[choosing ?? 'building']" @update:model-value="choosing = null">
      <MarkPlace v-if="choosing === 'point'" :place="place" @marked="change" />
      <Households v-else-if="choosing === 'household'" :building="chosen!.code" @chosen="chooseHome" />
      <PlaceFinder v-else :among="offeredPlaces()" :here="place.point" @chosen="choose" />
    </Sheet>
  </div>
</template>

<style scoped>
.line {
  display: flex;
  gap: var(--gap-2);
}
.line .plain {
  flex: none;
}
.opens {
  justify-content: space-between;
  width: 100%;
  font-weight: 400;
  text-align: left;
}
.opens::after {
  content: '›';
}
label {
  margin-top: var(--gap-2);
}
</style>
