<script setup lang="ts">
import { computed, watch } from 'vue'
import type { PlaceView } from '../api/types'
import { nameOf } from '../words/words'
import { useNamedPlaces } from './named'
import NamedPlaces from './NamedPlaces.vue'
import { fits, offeredPlaces, type Place } from './place'
import { t } from './words'

/** In a form: offers the places that its words name, until one of them is chosen. */
const props = defineProps<{ text: string; near: string | null }>()
const emit = defineEmits<{ named: [places: readonly PlaceView[]] }>()
const place = defineModel<Place>({ required: true })

const named = useNamedPlaces(() => ({
  text: props.text,
  address: place.value.address,
  near: props.near,
}))
watch(named, found => emit('named', found), { immediate: true })

const codes = computed(() => new Set(named.value.map(({ code }) => code)))
const offered = computed(() => offeredPlaces().filter(({ code }) => codes.value.has(code)))

function choose(chosen: PlaceView) {
  const { point, locatedAt } = place.value
  const isMarkedElsewhere = point && !locatedAt && !fits(point, chosen)
  place.value = { ...place.value, grid: chosen.code, home: null, point: isMarkedElsewhere ? null : point }
}
</script>

<template>
  <template v-if="named.length && !codes.has(place.grid ?? '')">
    <NamedPlaces v-if="offered.length" :among="offered" @chosen="choose" />
    <p v-else-if="offeredPlaces().length" aria-live="polite">{{ t.foreign(nameOf(named[0])) }}</p>
  </template>
</template>
