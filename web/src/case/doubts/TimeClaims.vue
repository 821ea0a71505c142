<script setup lang="ts">
import { read } from '../../api/answers'
import { url } from '../../api/routes'
import { t } from './words'

/** Lists late results that the department claims to have finished on time. */
const page = read(() => url('/cases', { time_claimed: true, order: 'oldest' }), { canWait: true }).answer
</script>

<template>
  <details v-if="page?.items.length" class="claims">
    <summary>{{ t.toRuleOn }} {{ page.items.length }}{{ page.next_cursor ? '+' : '' }}</summary>
    <ul>
      <li v-for="item in page.items" :key="item.case_id"><a :href="`/cases/${item.case_id}`">{{ item.excerpt || item.number }}</a></li>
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
