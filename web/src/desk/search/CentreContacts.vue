<script setup lang="ts">
import { ref } from 'vue'
import { communities, readNames } from '../../district/names'
import LocalOffices from '../../district/offices/LocalOffices.vue'
import PlaceOptions from '../../pickers/PlaceOptions.vue'
import { isOffered } from '../../session/session'
import { t } from './words'

// Shows how to reach a community's service centre, which can find reports that the hotline may not search.

void readNames()
const community = ref('')
</script>

<template>
  <section class="stack">
    <h3>{{ t.withoutNumber }}</h3>
    <p class="soft">{{ t.askCentre }}</p>
    <select v-model="community" class="input" :aria-label="t.placeOfCase">
      <option value="">{{ t.placeOfCase }}</option>
      <PlaceOptions :places="communities.filter(place => isOffered(place))" />
    </select>
    <LocalOffices v-if="community" :key="community" :place="community" />
  </section>
</template>
