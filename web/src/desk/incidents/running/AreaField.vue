<script setup lang="ts">
import { computed } from 'vue'
import { communities, readNames } from '../../../district/names'
import FormField from '../../../forms/FormField.vue'
import { toPlaceItem } from '../../../pickers/placeItems'
import { isOffered, places } from '../../../session/session'
import PickField from '../../../steps/PickField.vue'
import { t } from './words'

const chosen = defineModel<string[]>({ required: true })
void readNames()
const options = computed(() => [...communities.value, ...places.value].filter(isOffered).map(toPlaceItem))
</script>

<template>
  <FormField id="incident-places" name="places" :label="t.places" :hint="t.placesHint">
    <PickField id="incident-places" v-model="chosen" :label="t.places" :items="options" several />
    <slot />
  </FormField>
</template>
