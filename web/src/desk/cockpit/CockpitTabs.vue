<script setup lang="ts">
import { path } from '../../router/router'
import { t } from './words'

const VIEWS = { now: '/cockpit', review: '/cockpit/review', recurring: '/cockpit/recurring' }
</script>

<template>
  <nav class="unprinted" :aria-label="t.title">
    <a v-for="(to, name) in VIEWS" :key="to" :href="to" :aria-current="to === path ? 'page' : undefined">
      {{ t.views[name] }}
    </a>
  </nav>
</template>

<style scoped>
nav {
  display: flex;
  flex-wrap: wrap;
  gap: 0 var(--gap-4);
}
a {
  padding: var(--gap-1) 0;
  border-bottom: 3px solid transparent;
  color: var(--ink-soft);
  font-size: var(--size-l);
  text-decoration: none;
  white-space: nowrap;
}
[aria-current] {
  border-color: var(--river);
  color: var(--ink);
  font-weight: 650;
}
</style>
