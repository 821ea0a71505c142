<script setup lang="ts">
import { computed, defineAsyncComponent, ref, watchEffect } from 'vue'
import { ReportCaseLimits } from '../api/lengths'
import TextField from '../forms/TextField.vue'
import { preloadComponent } from '../lib/preload'
import Sheet from '../ui/Sheet.vue'
import { nameOf, words } from '../words/words'
import { isPointAt, offeredPlaces, ownGrids, findPlace, type Home, type Place } from './place'

/** Selects a place: a building or grid, a household, a pin on the map, and a typed address. */
const props = defineProps<{
  /** Asks only for the building. */
  simple?: boolean
  /** Hides the label, and asks for the address only once a place is known. */
  compact?: boolean
  /** The label of the chosen place. Needed if the slot `finder` offers more than buildings and grids. */
  name?: string
}>()
const place = defineModel<Place>({ required: true })
const PlaceFinder = preloadComponent(() => import('./PlaceFinder.vue'))
const MarkPlace = defineAsyncComponent(() => import('./MarkPlace.vue'))
const HouseholdFinder = defineAsyncComponent(() => import('./HouseholdFinder.vue'))

const openPicker = ref<'building' | 'household' | 'point' | null>(null)
const titles = computed(() => ({
  building: words.chooseBuilding,
  household: words.whichHousehold,
  point: words.markPlace,
}))
const selectedPlace = computed(() => findPlace(place.value.grid))
const hasPin = computed(() => !!place.value.point && !place.value.locatedAt)
const address = computed({ get: () => place.value.address, set: typed => updateAndClosePicker({ address: typed }) })
/** Once shown, the field stays, even if it is emptied. */
const showsAddress = ref(!props.compact || ownGrids().length > 0)
watchEffect(() => {
  if (selectedPlace.value || hasPin.value || address.value) showsAddress.value = true
})

function updateAndClosePicker(changes: Partial<Place>) {
  place.value = { ...place.value, ...changes }
  openPicker.value = null
}

/** Choosing a building or grid removes a pin that lies elsewhere. */
function choosePlace({ key }: { key: string }) {
  const chosen = findPlace(key)
  const isElsewhere = hasPin.value && chosen && !isPointAt(place.value.point!, chosen)
  updateAndClosePicker({
    grid: key,
    ...(key !== place.value.grid && { home: null }),
    ...(isElsewhere && { point: null }),
  })
}

const clear = () => updateAndClosePicker({ grid: null, home: null, ...(hasPin.value && { point: null }) })
const chooseHome = (home: Home | null) => updateAndClosePicker({ home })
</script>

<template>
  <div class="field" :class="{ compact }" role="group" :aria-label="words.whereIsIt">
    <p v-if="!compact" class="label">{{ words.whereIsIt }}</p>
    <div class="wrap">
      <button id="place" type="button" class="button opens" aria-haspopup="dialog" @click="openPicker = 'building'">
        {{ name || nameOf(selectedPlace) || words.chooseBuilding }}
      </button>
      <button v-if="place.grid || hasPin" type="button" class="button plain" @click="clear">
        {{ words.clearPlace }}
      </button>
      <button
        v-if="!simple"
        type="button"
        class="button"
        aria-haspopup="dialog"
        :aria-label="hasPin ? words.placeMarked : words.markPlace"
        @click="openPicker = 'point'"
      >
        {{ hasPin ? words.marked : words.map }}
      </button>
    </div>
    <div class="wrap">
      <slot />
    </div>
    <div class="wrap">
      <button
        v-if="selectedPlace?.tier === 'building' && (!simple || place.home)"
        type="button"
        class="button opens"
        aria-haspopup="dialog"
        @click="openPicker = 'household'"
      >
        {{ place.home ? nameOf(place.home) : words.whichHousehold }}
      </button>
      <TextField
        v-if="showsAddress && !simple"
        id="address"
        v-model="address"
        :label="words.where"
        hide-label
        v-bind="ReportCaseLimits.address"
        :placeholder="words.where"
      />
    </div>
    <Sheet
      :model-value="!!openPicker"
      :title="titles[openPicker ?? 'building']"
      @update:model-value="openPicker = null"
    >
      <MarkPlace v-if="openPicker === 'point'" :place="place" @marked="updateAndClosePicker" />
      <HouseholdFinder v-else-if="openPicker === 'household'" :building="selectedPlace!.code" @chosen="chooseHome" />
      <slot v-else name="finder" :choose="choosePlace">
        <PlaceFinder :among="offeredPlaces()" :here="place.point" @chosen="choosePlace" />
      </slot>
    </Sheet>
  </div>
</template>

<style scoped>
.wrap:empty {
  display: none;
}
.opens,
.wrap > .field {
  flex: 1 1 9.5rem;
}
.compact .wrap > .field {
  flex-basis: 100%;
}
.opens {
  justify-content: space-between;
  font-weight: 400;
  text-align: left;
}
.opens::after {
  content: '›';
}
</style>
