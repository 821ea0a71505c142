<script setup lang="ts">
import { computed, ref } from 'vue'
import { useAction } from '../../api/action'
import { useQuery } from '../../api/query'
import { url } from '../../api/routes'
import type { PlaceView } from '../../api/types'
import { formatFullDate } from '../../time/format'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import PageLayout from '../../ui/layout/PageLayout.vue'
import Listing from '../../ui/Listing.vue'
import SearchField from '../../ui/SearchField.vue'
import { nameOf } from '../../words/words'
import Frame from '../Frame.vue'
import BuildingForm from './BuildingForm.vue'
import BuildingMoveForm from './BuildingMoveForm.vue'
import { changes, fullGridName, items, loadReference } from './data'
import { t as moving } from './moving/words'
import { t } from './words'

// Finds a building by its name or grid, renames it, moves it to another grid, or removes it if it is empty.

const MAX_SHOWN = 30
const buildingsQuery = useQuery(() => url('/reference/places', { tier: 'building' }))
const loading = useAction()
const load = () => loading.run(loadReference)
void load()
const search = ref('')
const gridName = ({ parent }: PlaceView) => fullGridName(parent!)
const matches = computed(() =>
  (buildingsQuery.data.value?.items ?? []).filter(each =>
    `${nameOf(each)} ${gridName(each)}`.includes(search.value.trim()),
  ),
)
const editedCode = ref('')
const isMoving = ref(false)
const statusMessage = ref('')

/** Describe a building's moves that are not in force yet. */
const listPlannedMoves = ({ code }: PlaceView) =>
  changes.value
    .filter(each => each.kind === 'place' && each.code === code && !each.version)
    .flatMap(({ on, fields }) =>
      fields
        .filter(({ field }) => field === 'parent')
        .map(({ after }) => moving.planned(formatFullDate(on), fullGridName(after!))),
    )

function startEditing({ code }: PlaceView, { moves = false } = {}) {
  isMoving.value = moves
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

function onMoved(message: string) {
  finishEditing(message)
  void load()
}
</script>

<template>
  <Frame :title="t.buildings">
    <PageLayout :heading="t.buildings" narrow>
      <template #meta>{{ t.buildingsHow }}</template>
      <div>
        <SearchField v-model="search" :label="t.findBuilding" is-local />
        <p role="status">{{ statusMessage }}</p>
      </div>
      <ErrorMessage :error="loading.error" />
      <Listing v-if="items" :query="buildingsQuery" :empty="!matches.length" :empty-text="t.nothingFound">
        <ul>
          <li v-for="building in matches.slice(0, MAX_SHOWN)" :key="building.code">
            <BuildingMoveForm
              v-if="building.code === editedCode && isMoving"
              :building="building"
              @moved="onMoved"
              @cancel="editedCode = ''"
            />
            <BuildingForm
              v-else-if="building.code === editedCode"
              :building="building"
              @renamed="onRenamed"
              @removed="finishEditing(t.buildingRemoved(nameOf(building)))"
              @cancel="editedCode = ''"
            />
            <div v-else class="building">
              <button type="button" class="button plain" @click="startEditing(building)">
                {{ nameOf(building) }}
              </button>
              <span class="soft">{{ [gridName(building), ...listPlannedMoves(building)].join(' · ') }}</span>
              <button type="button" class="button plain" @click="startEditing(building, { moves: true })">
                {{ moving.move }}
              </button>
            </div>
          </li>
        </ul>
        <p v-if="matches.length > MAX_SHOWN" class="soft">{{ t.moreBuildings(matches.length - MAX_SHOWN) }}</p>
      </Listing>
    </PageLayout>
  </Frame>
</template>

<style scoped>
.input {
  margin-top: 0;
}
li + li {
  border-top: 1px solid var(--hair);
}
.building {
  display: grid;
  align-items: center;
  margin: var(--gap-1) calc(-1 * var(--gap-4));
  grid-template-columns: minmax(0, 2fr) minmax(0, 3fr) auto;
}
.building > :first-child {
  justify-self: start;
}
li > form {
  padding: var(--gap-3) 0;
}
</style>
