<script setup lang="ts">
import type { Setup } from '../../api/types'
import { inChinese } from '../../words/words'
import { t } from './words'

/** Lists the roles that case handling needs and nobody holds yet. */
defineProps<{ setup: Setup }>()
</script>

<template>
  <section v-if="setup.vacancies.length">
    <h3>{{ t.vacancies }}</h3>
    <p>{{ setup.ready ? t.vacanciesWait : t.vacanciesHow }}</p>
    <ul>
      <li v-for="{ role, places } in setup.vacancies" :key="role">
        <details v-if="places?.length">
          <summary>
            {{ t.vacant[role] }}
            <strong>{{ t.howMany(places.length) }}</strong>
          </summary>
          <p class="soft">{{ t.list(places.map(each => (inChinese() ? each.zh : each.en))) }}</p>
        </details>
        <p v-else class="fault">{{ t.vacant[role] }}</p>
      </li>
    </ul>
  </section>
</template>

<style scoped>
section {
  padding: var(--gap-4);
  border-radius: var(--round);
  background: var(--lantern-pale);
}
h3 {
  margin: 0 0 var(--gap-2);
  font-size: var(--size-m);
}
summary {
  padding: var(--gap-2) 0;
  cursor: pointer;
}
</style>
