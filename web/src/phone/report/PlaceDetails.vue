<script setup lang="ts">
import { computed, ref, shallowRef, watchEffect } from 'vue'
import { api } from '../../api/client'
import type { PlaceView } from '../../api/types'
import { buildingChanges, gridOfBareNumbers } from '../../place/namedBuilding'
import OwnHome from '../../place/OwnHome.vue'
import PhonePosition from '../../place/PhonePosition.vue'
import { findPlace, gridOf, isBuildingFilled, offeredPlaces, type Home, type Place } from '../../place/place'
import PlaceField from '../../place/PlaceField.vue'
import PlaceSuggestions from '../../place/PlaceSuggestions.vue'
import { account } from '../../session/session'
import { isElder } from '../../ui/elder'
import { useReport } from './state'

/**
 * The controls for a report's place. Even while folded, it fills in the place from the text and the phone's position.
 */
defineProps<{ isOpen: boolean }>()

const { values, update, correctedKey, hasContent, mayFillHome, defaultsToHome } = useReport()
const placesInText = ref<readonly PlaceView[]>([])

/** The reporter's building, followed by their household. */
const homePlaces = shallowRef<Home[]>([])
// Fetched before anything is typed, so that a quick report on a slow line has it too.
if (defaultsToHome.value)
  api.get('/me/home').then(
    ({ items }) => (homePlaces.value = [...items]),
    () => {},
  )
const ownGrid = computed(() => account.value?.grid ?? gridOf(findPlace(homePlaces.value[0]?.code)))

/** A filled-in building stops following the words once the reporter has confirmed it or added to it. */
const choose = (place: Place) =>
  update({ ...place, ...(place.grid === values.filledBuilding && { filledBuilding: undefined }) })

watchEffect(
  () => {
    // A correction that was sent without a place stays as it is.
    if (correctedKey && !isBuildingFilled(values)) return
    const changes = buildingChanges(values, offeredPlaces(), placesInText.value)
    if (changes) update(changes)
  },
  { flush: 'post' },
)
</script>

<template>
  <div v-show="isOpen" class="unfolded">
    <PlaceField :model-value="values" :simple="isElder" compact @update:model-value="choose">
      <OwnHome
        v-if="mayFillHome"
        :home-places="homePlaces"
        :places-in-text="placesInText"
        :draft="values"
        @changed="update"
      />
      <PhonePosition
        v-if="!values.forOther"
        :model-value="values"
        :is-started="hasContent"
        :is-correction="!!correctedKey"
        @update:model-value="update"
      />
    </PlaceField>
  </div>
  <div class="unfolded suggestions">
    <PlaceSuggestions
      :model-value="values"
      :text="values.text"
      :near="gridOfBareNumbers(values, ownGrid)"
      @update:model-value="choose"
      @named="placesInText = $event"
    />
  </div>
</template>

<style scoped src="./unfolded.css" />

<style scoped>
.suggestions {
  font-size: var(--size-s);
}
.suggestions:empty {
  display: none;
}
</style>
