<script setup lang="ts">
import { computed, ref } from 'vue'
import type { ImportView } from '../../api/types'
import { gridWithCommunity } from './preview'
import { t } from './words'

/** Lists the buildings and homes that an import creates. Possible misspellings come first. */
const props = defineProps<{ places: NonNullable<ImportView['new_places']>; isSaved: boolean }>()

const INITIAL_COUNT = 10
const showsAll = ref(false)
const visibleBuildings = computed(() =>
  showsAll.value ? props.places.items : props.places.items.slice(0, INITIAL_COUNT),
)
const unlistedHomeCount = computed(() =>
  props.places.items.reduce((left, { homes }) => left - homes, props.places.homes),
)
</script>

<template>
  <section class="places">
    <h3>{{ t.newPlaces(isSaved, places.buildings, places.homes) }}</h3>
    <p v-if="!isSaved" class="soft">{{ t.newPlacesHow }}</p>
    <table class="table">
      <thead>
        <tr>
          <th scope="col">{{ t.fields.building }}</th>
          <th scope="col">{{ t.fields.grid }}</th>
          <th scope="col">{{ t.newHomes }}</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="(building, index) in visibleBuildings" :key="index">
          <td>
            {{ building.name }}
            <span v-if="!building.is_new" class="soft">{{ t.knownBuilding }}</span>
            <p v-if="building.flats?.length && !isSaved" class="fault">
              {{ t.newFlats(building.flats, building.homes > building.flats.length) }}
            </p>
            <p v-if="building.resembles && !isSaved" class="fault">{{ t.resembles(building.resembles) }}</p>
          </td>
          <td>{{ gridWithCommunity(building) }}</td>
          <td>{{ building.homes }}</td>
        </tr>
      </tbody>
    </table>
    <p v-if="visibleBuildings.length < places.items.length">
      <button type="button" class="button" @click="showsAll = true">{{ t.allBuildings(places.items.length) }}</button>
    </p>
    <p v-else-if="unlistedHomeCount" class="soft">{{ t.unlisted(unlistedHomeCount) }}</p>
  </section>
</template>

<style scoped>
.places {
  display: grid;
  gap: var(--gap-2);
}
th,
td {
  overflow-wrap: anywhere;
}
th::first-letter {
  text-transform: uppercase;
}
</style>
