<script setup lang="ts">
import { computed, ref, useId, watch } from 'vue'
import { api } from '../../api/client'
import { url } from '../../api/routes'
import type { PlaceView } from '../../api/types'
import { account, isOffered, places } from '../../session/session'
import { nameOf } from '../../words/words'
import { t } from './words'

/** A home of one's own community: its building, its doorway and its household; the smallest that was chosen. */
const code = defineModel<string>({ required: true })

const id = useId()
const building = ref('')
const doorway = ref('')
const household = ref('')
const doorways = ref<PlaceView[]>([])
const households = ref<PlaceView[]>([])

const buildings = computed(() => {
  const own = new Set(
    places.value
      .filter(each => each.tier === 'grid' && each.parent === account.value?.community)
      .map(each => each.code),
  )
  return places.value.filter(each => each.tier === 'building' && own.has(each.parent ?? '') && isOffered(each))
})
const partsOf = async (parent: string): Promise<PlaceView[]> =>
  parent ? (await api.get(url('/reference/places', { parent })).catch(() => ({ items: [] }))).items : []

watch(building, async chosen => {
  doorway.value = household.value = ''
  doorways.value = await partsOf(chosen)
})
watch(doorway, async chosen => {
  household.value = ''
  households.value = await partsOf(chosen)
})
watch([building, doorway, household], () => (code.value = household.value || doorway.value || building.value))
</script>

<template>
  <div class="field">
    <label :for="`${id}building`">{{ t.building }}</label>
    <select :id="`${id}building`" v-model="building" class="input">
      <option value="">{{ t.choosePlace }}</option>
      <option v-for="each in buildings" :key="each.code" :value="each.code">{{ nameOf(each) }}</option>
    </select>
  </div>
  <div v-if="doorways.length" class="field">
    <label :for="`${id}doorway`">{{ t.doorway }}</label>
    <select :id="`${id}doorway`" v-model="doorway" class="input">
      <option value="">{{ t.anyOf }}</option>
      <option v-for="each in doorways" :key="each.code" :value="each.code">{{ nameOf(each) }}</option>
    </select>
  </div>
  <div v-if="households.length" class="field">
    <label :for="`${id}household`">{{ t.household }}</label>
    <select :id="`${id}household`" v-model="household" class="input">
      <option value="">{{ t.anyOf }}</option>
      <option v-for="each in households" :key="each.code" :value="each.code">{{ nameOf(each) }}</option>
    </select>
  </div>
</template>
