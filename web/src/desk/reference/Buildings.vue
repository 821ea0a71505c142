<script setup lang="ts">
import { computed, ref } from 'vue'
import { useQuery } from '../../api/query'
import { url } from '../../api/routes'
import type { PlaceView } from '../../api/types'
import Listing from '../../ui/Listing.vue'
import SearchField from '../../ui/SearchField.vue'
import { nameOf } from '../../words/words'
import BuildingForm from './BuildingForm.vue'
import { itemName } from './data'
import { t } from './words'

// Finds a building by its name or grid, renames it, or removes it if it is empty.

const MAX_SHOWN = 30
const buildingsQuery = useQuery(() => url('/reference/places', { tier: 'building' }), { isPrivate: true })
const search = ref('')
const gridName = ({ parent }: PlaceView) => itemName('place', parent!)
const matches = computed(() =>
  (buildingsQuery.data.value?.items ?? []).filter(each =>
    `${nameOf(each)} ${gridName(each)}`.includes(search.value.trim()),
  ),
)
const editedCode = ref('')
const statusMessage = ref('')

function startEditing({ code }: PlaceView) {
  editedCode.value = code
  statusMessage.value = ''
}

function finishEditing(message: string) {
  editedCode.value = ''
  statusMessage.value = message
  void buildingsQuery.refresh()
}

function onRenamed(name: string) {
  // A search for the old name would no longer find the building.
  if (search.value) search.value = name
  finishEditing(t.buildingRenamed(name))
}
</script>

<template>
  <article class="page">
    <header>
      <h2>{{ t.buildings }}</h2>
      <p class="soft">{{ t.buildingsHow }}</p>
    </header>
    <section>
      <SearchField v-model="search" :label="t.findBuilding" is-local />
      <p role="status">{{ statusMessage }}</p>
      <Listing :query="buildingsQuery" :empty="!matches.length" :empty-text="t.nothingFound">
        <ul>
          <li v-for="building in matches.slice(0, MAX_SHOWN)" :key="building.code">
            <BuildingForm
              v-if="building.code === editedCode"
              :building="building"
              @renamed="onRenamed"
              @removed="finishEditing(t.buildingRemoved(nameOf(building)))"
              @cancel="editedCode = ''"
            />
            <template v-else>
              <button type="button" class="button plain" @click="startEditing(building)">{{ nameOf(building) }}</button>
              <span class="soft">{{ gridName(building) }}</span>
            </template>
          </li>
        </ul>
        <p v-if="matches.length > MAX_SHOWN" class="soft">{{ t.moreBuildings(matches.length - MAX_SHOWN) }}</p>
      </Listing>
    </section>
  </article>
</template>

<style scoped>
section {
  grid-column: 1 / -1;
}
li {
  border-top: 1px solid var(--line);
}
li > form {
  padding: var(--gap-3) 0;
}
</style>
