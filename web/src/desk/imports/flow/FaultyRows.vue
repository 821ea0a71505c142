<script setup lang="ts">
import { computed } from 'vue'
import { t } from './words'

/** Lists what is wrong with the rows of a file. `unlisted` counts the faults that the server has left out. */
const { faults, unlisted = 0 } = defineProps<{ title?: string; faults: string[]; unlisted?: number | undefined }>()
const MAX_SHOWN = 200
const moreCount = computed(() => faults.slice(MAX_SHOWN).length + unlisted)
</script>

<template>
  <section v-if="faults.length">
    <h3 v-if="title">{{ title }}</h3>
    <ul>
      <li v-for="(fault, index) in faults.slice(0, MAX_SHOWN)" :key="index">{{ fault }}</li>
    </ul>
    <p v-if="moreCount" class="soft">{{ t.more(moreCount) }}</p>
  </section>
</template>

<style scoped>
li {
  padding: var(--gap-2) 0;
  border-top: 1px solid var(--line);
}
</style>
