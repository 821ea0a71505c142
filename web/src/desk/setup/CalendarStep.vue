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
  <WorkingHours v-if="yearCalendars.length" @saved="onSaved" @edited="isUnsaved = true">
    <ul>
      <li v-for="{ year, provisional } in yearCalendars.slice(0, 2)" :key="year">
        {{ t.year(year, provisional) }}
        <a :href="`/reference#time/${year}`">{{ t.look }}</a>
      </li>
    </ul>
  </WorkingHours>
  <p v-else class="aside">{{ loading.error || words.loading }}</p>
</template>
