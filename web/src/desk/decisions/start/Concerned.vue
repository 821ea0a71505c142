<script setup lang="ts">
import { computed, reactive, ref, useId, watch, watchEffect } from 'vue'
import { useAction } from '../../../api/action'
import { api } from '../../../api/client'
import { url } from '../../../api/routes'
import type { PlaceView } from '../../../api/types'
import { readOwnPlaces } from '../../../decisions/courtyard/buildings'
import { account } from '../../../session/session'
import PickField from '../../../steps/PickField.vue'
import ErrorMessage from '../../../ui/ErrorMessage.vue'
import { nameOf } from '../../../words/words'
import { t } from './words'

/** Whom a matter concerns: everybody, or any grids, estates, buildings and doorways. */
const props = defineProps<{ isPart?: boolean }>()
const emit = defineEmits<{ chosen: [places: string[]] }>()

/** An estate is no place of its own: its buildings share the name before their number. */
const NUMBER = /[A-Za-z\d一二三四五六七八九十-]+(号楼|栋|幢|号|楼)$/
const id = useId()
const { grids, buildings } = readOwnPlaces()
const isEverybody = ref(!props.isPart)
const picked = ref<string[]>([])
const ticked = ref<string[]>([])
const doorways = reactive(new Map<string, PlaceView[]>())
const loading = useAction({ concurrent: true })

const estates = computed(() => {
  const found = new Map<string, string[]>()
  for (const { code, name_zh } of buildings.value) {
    const name = name_zh.replace(NUMBER, '')
    if (name && name !== name_zh) found.set(name, [...(found.get(name) ?? []), code])
  }
  return new Map([...found].filter(([, codes]) => codes.length > 1))
})
const offered = computed(() => [
  ...[...grids.value, ...buildings.value].map(each => ({ key: each.code, name: nameOf(each), hint: '' })),
  ...[...estates.value.keys()].map(name => ({ key: name, name, hint: '' })),
])
const pickedBuildings = computed(() => buildings.value.filter(({ code }) => picked.value.includes(code)))

async function readDoorways(parent: string) {
  doorways.set(parent, (await api.get(url('/reference/places', { parent, tier: 'doorway' }))).items)
}
watch(pickedBuildings, all => all.forEach(({ code }) => doorways.has(code) || loading.run(() => readDoorways(code))))

function placesOf(key: string): string[] {
  const some = (doorways.get(key) ?? []).map(({ code }) => code).filter(code => ticked.value.includes(code))
  return estates.value.get(key) ?? (some.length ? some : [key])
}
watchEffect(() =>
  emit('chosen', isEverybody.value ? [account.value!.community!] : [...new Set(picked.value.flatMap(placesOf))]),
)
</script>

<template>
  <fieldset class="field">
    <legend>{{ t.concerned }}</legend>
    <label v-if="!isPart" class="tick"><input v-model="isEverybody" type="radio" :name="id" :value="true">{{ t.everybody }}</label>
    <label v-if="!isPart" class="tick"><input v-model="isEverybody" type="radio" :name="id" :value="false">{{ t.some }}</label>
    <template v-if="!isEverybody">
      <label :for="`${id}places`">{{ t.places }}</label>
      <PickField :id="`${id}places`" v-model="picked" :items="offered" :label="t.places" several />
      <template v-for="building in pickedBuildings" :key="building.code">
        <fieldset v-if="(doorways.get(building.code)?.length ?? 0) > 1" class="field">
          <legend>{{ t.doorways(nameOf(building)) }}</legend>
          <label v-for="each in doorways.get(building.code)" :key="each.code" class="tick"><input v-model="ticked" type="checkbox" :value="each.code">{{ nameOf(each) }}</label>
        </fieldset>
      </template>
      <ErrorMessage :error="loading.error" />
    </template>
  </fieldset>
</template>
