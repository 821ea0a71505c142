<script setup lang="ts">
import { computed } from 'vue'
import type { PlaceView, Point } from '../api/types'
import { reloadReferenceData } from '../session/session'
import Finder from '../ui/Finder.vue'
import { nameOf, words } from '../words/words'
import { isBuilding } from './address'
import { neighbourhood } from './chosen'
import { nearFirst, placeOf } from './place'

/** One of many places, however its address is spelt. Those beside `here` and one's own come first. */
const props = defineProps<{ among: PlaceView[]; here?: Point | null }>()
const emit = defineEmits<{ chosen: [item: { key: string }] }>()

const items = computed(() =>
  nearFirst(props.among, props.here ?? null, neighbourhood.value).map(each => ({
    key: each.code,
    name: nameOf(each),
    hint: nameOf(placeOf(each.parent)),
  })),
)
/** Whoever reads English still copies the Chinese address from the door. */
const chinese = computed(() => new Map(props.among.map(each => [each.code, each.name_zh])))
const way = {
  finds: (name: string, typed: string, key: string) =>
    [...new Set([name, chinese.value.get(key)!])].some(each => isBuilding(each, typed)),
}
</script>

<template>
  <Finder :items="items" :label="words.search" :hint="words.buildingHow" :way="way" @chosen="emit('chosen', $event)" @missed.once="reloadReferenceData" />
</template>
