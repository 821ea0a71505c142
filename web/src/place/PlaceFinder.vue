<script setup lang="ts">
import { computed } from 'vue'
import type { PlaceView, Point } from '../api/types'
import { refreshReferenceData, reloadReferenceData } from '../session/session'
import Finder from '../ui/Finder.vue'
import { nameOf, words } from '../words/words'
import { matchesBuilding } from './address'
import { neighbourhood } from './neighbourhood'
import { sortByProximity, findPlace } from './place'

/** Searches places by any spelling of their address. Those near `here` or the user's home come first. */
const props = defineProps<{ among: PlaceView[]; here?: Point | null }>()
const emit = defineEmits<{ chosen: [item: { key: string }] }>()

/** Stored places older than this are shown at once and revalidated in the background. */
const MAX_AGE_MS = 30_000
void refreshReferenceData(MAX_AGE_MS)

const items = computed(() =>
  sortByProximity(props.among, props.here ?? null, neighbourhood.value).map(each => ({
    key: each.code,
    name: nameOf(each),
    hint: each.street ?? nameOf(findPlace(each.parent)),
  })),
)
/** Users of the English pages still copy the Chinese address from the door. */
const chineseNames = computed(() => new Map(props.among.map(each => [each.code, each.name_zh])))
const matcher = {
  finds: (name: string, typed: string, key: string) =>
    [...new Set([name, chineseNames.value.get(key)!])].some(each => matchesBuilding(each, typed)),
}
</script>

<template>
  <Finder
    :items="items"
    :label="words.search"
    :hint="words.buildingHow"
    :way="matcher"
    @chosen="emit('chosen', $event)"
    @missed.once="reloadReferenceData"
  />
</template>
