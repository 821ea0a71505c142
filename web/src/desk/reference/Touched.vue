<script setup lang="ts">
import { computed } from 'vue'
import { touchedBy } from './data'
import { t } from './words'

/** What a change would touch: open cases, and those who work there. */
const props = defineProps<{ kind: string; code: string }>()

const MOST = 8
const touched = computed(() => touchedBy(props.kind, props.code))
</script>

<template>
  <section class="beside">
    <h3>{{ t.touches }}</h3>
    <p v-if="touched.cases"><strong>{{ t.cases(touched.cases) }}</strong><br><span class="soft">{{ t.casesStay[kind] }}</span></p>
    <p v-else>{{ t.noCases }}</p>
    <template v-if="touched.people.length">
      <p class="label">{{ t.people }}</p>
      <ul>
        <li v-for="each in touched.people.slice(0, MOST)" :key="each.id"><a :href="`/accounts#${each.id}`">{{ each.name }}</a></li>
        <li v-if="touched.people.length > MOST" class="soft">{{ t.more(touched.people.length) }}</li>
      </ul>
      <p v-if="kind === 'place'" class="soft">{{ t.peopleHow }}</p>
    </template>
  </section>
</template>

<style scoped>
section {
  display: grid;
  align-content: start;
  gap: var(--gap-2);
  padding: var(--gap-4);
  border-radius: var(--rounder);
  background: var(--sunk);
}
h3 {
  margin: 0;
  font-size: var(--size-m);
}
ul {
  display: flex;
  flex-wrap: wrap;
  gap: var(--gap-1) var(--gap-3);
}
</style>
