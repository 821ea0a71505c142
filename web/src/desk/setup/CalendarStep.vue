<script setup lang="ts">
import { useAction } from '../../api/action'
import { words } from '../../words/words'
import { loadReference, yearCalendars } from '../reference/data'
import WorkingHours from '../reference/WorkingHours.vue'
import { t } from './words'

// The working hours, and whether the holidays of this year and the next are known.

const isUnsaved = defineModel<boolean>('unsaved', { required: true })
const loading = useAction({ concurrent: true })
const load = () => loading.run(() => loadReference())
void load()

function onSaved() {
  isUnsaved.value = false
  void load()
}
</script>

<template>
  <template v-if="yearCalendars.length">
    <WorkingHours @saved="onSaved" @edited="isUnsaved = true" />
    <ul>
      <li v-for="{ year, provisional } in yearCalendars.slice(0, 2)" :key="year">
        {{ t.year(year, provisional) }}
        <a :href="`/reference#time/${year}`">{{ t.look }}</a>
      </li>
    </ul>
  </template>
  <p v-else class="aside">{{ loading.error || words.loading }}</p>
</template>

<style scoped>
ul {
  display: grid;
  gap: var(--gap-2);
  max-width: 62rem;
  margin: 0 auto;
  padding: 0 var(--gap-4) var(--gap-6);
}
@media (min-width: 60rem) {
  ul {
    padding-right: var(--gap-8);
    padding-left: var(--gap-8);
  }
}
</style>
