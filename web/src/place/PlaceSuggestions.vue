<script setup lang="ts">
import { computed, watch } from 'vue'
import type { PlaceView } from '../api/types'
import { nameOf } from '../words/words'
import NamedPlaces from './NamedPlaces.vue'
import { isPointAt, offeredPlaces, type Place } from './place'
import { useNamedPlaces } from './placesInText'
import { t } from './words'

/** Suggests the places that a form's text mentions, until one of them is selected. */
const props = defineProps<{ text: string; near: string | null }>()
const emit = defineEmits<{ named: [places: readonly PlaceView[]] }>()
const place = defineModel<Place>({ required: true })

const placesInText = useNamedPlaces(() => ({
  text: props.text,
  address: place.value.address,
  near: props.near,
}))
watch(placesInText, found => emit('named', found), { immediate: true })

const codes = computed(() => new Set(placesInText.value.map(({ code }) => code)))
const suggestions = computed(() => offeredPlaces().filter(({ code }) => codes.value.has(code)))

function choose(chosen: PlaceView) {
  const { point, locatedAt } = place.value
  const isMarkedElsewhere = point && !locatedAt && !isPointAt(point, chosen)
  place.value = { ...place.value, grid: chosen.code, home: null, point: isMarkedElsewhere ? null : point }
}
</script>

<template>
  <template v-if="placesInText.length && !codes.has(place.grid ?? '')">
    <NamedPlaces v-if="suggestions.length" :among="suggestions" @chosen="choose" />
    <p v-else-if="offeredPlaces().length" aria-live="polite">{{ t.foreign(nameOf(placesInText[0])) }}</p>
  </template>
</template>
