<script setup lang="ts">
import { computed } from 'vue'
import { readNames } from '../district/names'
import { toPlaceItems } from '../pickers/placeItems'
import { t } from '../pickers/words'
import { reloadReferenceData } from '../session/session'
import Finder from '../ui/Finder.vue'
import { words } from '../words/words'
import { matchesBuilding } from './address'

/** Lets staff choose the place of a case, at any level or none. It takes the fields of `PlaceListing`. */
const props = defineProps<{
  found?: string | undefined
  within?: string | null | undefined
  withBuildings?: boolean | undefined
}>()
const emit = defineEmits<{ chosen: [item: { key: string }] }>()

void readNames()
const items = computed(() => toPlaceItems(props))
</script>

<template>
  <Finder
    :items="items"
    :label="words.search"
    :hint="t.placeHow"
    :way="{ finds: matchesBuilding }"
    @chosen="emit('chosen', $event)"
    @missed.once="reloadReferenceData"
  />
</template>
