<script setup lang="ts">
import { computed, ref } from 'vue'
import type { ImportView } from '../../api/types'
import { gridWithCommunity } from './preview'
import { t } from './words'

/** The buildings and homes that the addresses of a file add, with the names that may be misspelt first. */
const props = defineProps<{ places: NonNullable<ImportView['new_places']>; isSaved: boolean }>()

const FIRST = 10
const showsAll = ref(false)
const shown = computed(() => (showsAll.value ? props.places.items : props.places.items.slice(0, FIRST)))
const unlisted = computed(() => props.places.items.reduce((left, { homes }) => left - homes, props.places.homes))
</script>

<template>
  <section class="places">
    <h3>{{ t.newPlaces(isSaved, places.buildings, places.homes) }}</h3>
    <p v-if="!isSaved" class="soft">{{ t.newPlacesHow }}</p>
    <table>
      <thead><tr><th scope="col">{{ t.fields.building }}</th><th scope="col">{{ t.fields.grid }}</th><th scope="col">{{ t.newHomes }}</th></tr></thead>
      <tbody>
        <tr v-for="(each, index) in shown" :key="index">
          <td>{{ each.name }} <span v-if="!each.is_new" class="soft">{{ t.knownBuilding }}</span><p v-if="each.resembles" class="fault">{{ t.resembles(each.resembles) }}</p></td>
          <td>{{ gridWithCommunity(each) }}</td>
          <td>{{ each.homes }}</td>
        </tr>
      </tbody>
    </table>
    <p v-if="shown.length < places.items.length"><button type="button" class="button" @click="showsAll = true">{{ t.allBuildings(places.items.length) }}</button></p>
    <p v-else-if="unlisted" class="soft">{{ t.unlisted(unlisted) }}</p>
  </section>
</template>

<style scoped>
.places {
  display: grid;
  gap: var(--gap-2);
}
table {
  width: 100%;
  border-collapse: collapse;
}
th,
td {
  padding: var(--gap-2) var(--gap-3) var(--gap-2) 0;
  border-top: 1px solid var(--line);
  overflow-wrap: anywhere;
  text-align: left;
  vertical-align: top;
}
th::first-letter {
  text-transform: uppercase;
}
</style>
