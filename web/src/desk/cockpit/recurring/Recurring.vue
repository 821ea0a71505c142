<script setup lang="ts">
import { computed } from 'vue'
import { readNames } from '../../../district/names'
import { useChoice } from '../../../router/choice'
import Tabs from '../../../ui/Tabs.vue'
import HotPlaces from './HotPlaces.vue'
import Problems from './Problems.vue'
import { t } from './words'

// The page of recurring problems and hot places. The address of the latter ends in `#places/PERIOD/PLACE`.

const { chosen, choose } = useChoice()
const tab = computed({
  get: () => (chosen.value.startsWith('places') ? 'places' : 'problems'),
  set: value => choose(value === 'places' ? value : ''),
})
const tabs = computed(() => [
  { value: 'problems' as const, name: t.title },
  { value: 'places' as const, name: t.hot.title },
])
void readNames()
</script>

<template>
  <component :is="tab === 'places' ? HotPlaces : Problems">
    <template #tabs><Tabs v-model="tab" :label="t.title" :tabs="tabs" /></template>
  </component>
</template>
