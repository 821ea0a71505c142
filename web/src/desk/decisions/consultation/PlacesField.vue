<script setup lang="ts">
import { computed } from 'vue'
import type { SmallHearingView } from '../../../api/types'
import { readOwnPlaces } from '../../../decisions/courtyard/buildings'
import { t } from '../../../decisions/courtyard/words'
import FormField from '../../../forms/FormField.vue'
import { account, places } from '../../../session/session'
import PickField from '../../../steps/PickField.vue'
import { nameOf } from '../../../words/words'

/** Selects the places that a matter concerns. `savedPlaces` may hold doorways, which are not offered otherwise. */
const props = defineProps<{ savedPlaces?: SmallHearingView['places'] }>()
const selectedCodes = defineModel<string[]>({ required: true })
const { grids, buildings } = readOwnPlaces()
const placeOptions = computed(() => {
  const community = places.value.filter(({ code }) => code === account.value?.community)
  const all = [...(props.savedPlaces ?? []), ...buildings.value, ...grids.value, ...community]
  const optionsByCode = new Map(all.map(each => [each.code, { key: each.code, name: nameOf(each), hint: '' }]))
  return [...optionsByCode.values()]
})
</script>

<template>
  <FormField v-slot="{ control }" name="places" :label="t.concerned">
    <PickField :id="control.id" v-model="selectedCodes" :items="placeOptions" :label="t.concerned" several />
  </FormField>
</template>
