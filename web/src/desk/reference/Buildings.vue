<script setup lang="ts">
import BuildingForm from './BuildingForm.vue'
import { computed, ref } from 'vue'
import { read } from '../../api/answers'
import { url } from '../../api/routes'
import type { PlaceView } from '../../api/types'
import Listing from '../../ui/Listing.vue'
import SearchField from '../../ui/SearchField.vue'
import { nameOf } from '../../words/words'
import { nameOfCode } from './data'
import { t } from './words'

/** Finds a building by its name or grid, renames it, or removes it if it is empty. */
const MOST = 30
const buildings = read(() => url('/reference/places', { tier: 'building' }), { isPrivate: true })
const search = ref('')
const gridOf = ({ parent }: PlaceView) => nameOfCode('place', parent!)
const found = computed(() =>
  (buildings.answer.value?.items ?? []).filter(each => `${nameOf(each)} ${gridOf(each)}`.includes(search.value.trim())),
)
const chosen = ref('')
const done = ref('')

function startEditing({ code }: PlaceView) {
  chosen.value = code
  done.value = ''
}

function finishEditing(message: string) {
  chosen.value = ''
  done.value = message
  void buildings.refresh()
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
      <p role="status">{{ done }}</p>
      <Listing :reading="buildings" :empty="!found.length" :nothing="t.nothingFound">
        <ul>
          <li v-for="each in found.slice(0, MOST)" :key="each.code">
            <BuildingForm v-if="each.code === chosen" :building="each" @renamed="onRenamed" @removed="finishEditing(t.buildingRemoved(nameOf(each)))" @cancel="chosen = ''" />
            <template v-else>
              <button type="button" class="button plain" @click="startEditing(each)">{{ nameOf(each) }}</button>
              <span class="soft">{{ gridOf(each) }}</span>
            </template>
          </li>
        </ul>
        <p v-if="found.length > MOST" class="soft">{{ t.moreBuildings(found.length - MOST) }}</p>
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
