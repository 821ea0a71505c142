<script setup lang="ts">
import { read } from '../../api/answers'
import { url } from '../../api/routes'
import { t } from './words'

/** The late results whose departments say that they were done in time. */
const page = read(() => url('/cases', { time_claimed: true, order: 'oldest' }), { canWait: true }).answer
</script>

<template>
  <details v-if="page?.items.length" class="claims">
    <summary>{{ t.toRuleOn }} {{ page.items.length }}{{ page.next_cursor ? '+' : '' }}</summary>
    <ul>
      <li v-for="each in page.items" :key="each.case_id"><a :href="`/cases/${each.case_id}`">{{ each.excerpt || each.number }}</a></li>
    </ul>
  </details>
</template>

<style scoped>
.claims {
  padding-inline: var(--gap-4);
  background: var(--lantern-pale);
}
summary,
li {
  padding-block: var(--gap-2);
  overflow-wrap: anywhere;
}
ul {
  max-height: 30vh;
  overflow: auto;
}
</style>
