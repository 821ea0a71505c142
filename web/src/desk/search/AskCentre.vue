<script setup lang="ts">
import { ref } from 'vue'
import LocalOffices from '../../phone/home/LocalOffices.vue'
import { isOffered } from '../../shell/session'
import { nameOf } from '../../words/words'
import { communities, readNames } from '../queue/names'
import { t } from './words'

/** Whom to ring about a report that the hotline may not search for: a service centre finds its community's. */
void readNames()
const community = ref('')
</script>

<template>
  <section class="stack">
    <h3>{{ t.withoutNumber }}</h3>
    <p class="soft">{{ t.askCentre }}</p>
    <select v-model="community" class="input" :aria-label="t.community">
      <option value="">{{ t.community }}</option>
      <option v-for="each in communities.filter(place => isOffered(place))" :key="each.code" :value="each.code">{{ nameOf(each) }}</option>
    </select>
    <LocalOffices v-if="community" :key="community" :place="community" />
  </section>
</template>

<style scoped>
section {
  max-width: 40rem;
}
</style>
