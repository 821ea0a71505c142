<script setup lang="ts">
import { computed, ref, watch, type Ref } from 'vue'
import { api } from '../api/client'
import { url } from '../api/routes'
import type { PlaceView } from '../api/types'
import { communities, readNames } from '../district/names'
import SelectField from '../forms/SelectField.vue'
import PlaceOptions from '../pickers/PlaceOptions.vue'
import { account, isOffered, places } from '../session/session'
import { nameOf } from '../words/words'
import { findBuilding } from './buildingOfHome'
import { t } from './home/words'

/**
 * Picks a building, doorway and household, in the user's community or in `anyCommunity`. The model is the most
 * specific code chosen.
 */
const { anyCommunity } = defineProps<{ anyCommunity?: boolean; name?: string }>()
const code = defineModel<string>({ required: true })

const doorways = ref<PlaceView[]>([])
const households = ref<PlaceView[]>([])

const findParent = (place?: string | null) => places.value.find(each => each.code === place)?.parent
const pickedCommunity = ref('')
const community = computed({
  get: () =>
    findParent(findBuilding(code.value)?.parent) ||
    pickedCommunity.value ||
    account.value?.community ||
    findParent(account.value?.grid) ||
    '',
  set(selected) {
    pickedCommunity.value = selected
    code.value = ''
  },
})
const offeredCommunities = computed(() => {
  const withGrids = new Set(places.value.filter(place => place.tier === 'grid').map(place => place.parent))
  return communities.value.filter(place => withGrids.has(place.code) && isOffered(place))
})
const buildings = computed(() => {
  const ownGrids = new Set(
    places.value.filter(place => place.tier === 'grid' && place.parent === community.value).map(place => place.code),
  )
  return places.value.filter(place => place.tier === 'building' && ownGrids.has(place.parent ?? '') && isOffered(place))
})
const loadChildren = async (parent: string): Promise<PlaceView[]> =>
  parent ? (await api.get(url('/reference/places', { parent })).catch(() => ({ items: [] }))).items : []

/** Keep `children` filled with the places inside the selected one. */
function watchChildren(parent: Ref<string>, children: Ref<PlaceView[]>): void {
  watch(
    parent,
    async selected => {
      const loaded = await loadChildren(selected)
      if (selected === parent.value) children.value = loaded
    },
    { immediate: true },
  )
}

/** One drop-down's value. A home's code starts with its parents' codes; clearing a level selects its parent. */
const levelModel = (options: Ref<PlaceView[]>, parent?: Ref<string>) =>
  computed({
    get: () => options.value.find(place => `${code.value}-`.startsWith(`${place.code}-`))?.code ?? '',
    set(selected) {
      pickedCommunity.value = community.value
      code.value = selected || parent?.value || ''
    },
  })
const building = levelModel(buildings)
const doorway = levelModel(doorways, building)
const household = levelModel(households, doorway)
const toOptions = (list: PlaceView[]) => list.map(place => ({ value: place.code, label: nameOf(place) }))

if (anyCommunity) void readNames()
watchChildren(building, doorways)
watchChildren(doorway, households)
</script>

<template>
  <SelectField v-if="anyCommunity" v-model="community" :label="t.community">
    <PlaceOptions :places="offeredCommunities" />
  </SelectField>
  <SelectField v-model="building" :name="name ?? 'building'" :label="t.building" :options="toOptions(buildings)">
    <option value="">{{ t.choosePlace }}</option>
  </SelectField>
  <SelectField v-if="doorways.length" v-model="doorway" :label="t.doorway" :options="toOptions(doorways)">
    <option value="">{{ t.choosePlace }}</option>
  </SelectField>
  <SelectField v-if="households.length" v-model="household" :label="t.household" :options="toOptions(households)">
    <option value="">{{ t.choosePlace }}</option>
  </SelectField>
</template>
