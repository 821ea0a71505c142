<script setup lang="ts">
/** A linked list item with a title, a note and a status. */
defineProps<{ href: string; title: string; note: string; state: string; waits?: boolean; late?: boolean }>()
</script>

<template>
  <li :data-waits="waits || undefined" :data-late="late || undefined">
    <a :href="href">
      <strong>{{ title }}</strong>
      <span v-if="note" class="soft">{{ note }}</span>
      <span class="state">{{ state }}</span>
    </a>
  </li>
</template>

<style scoped>
a {
  display: grid;
  padding: var(--gap-3) var(--gap-4);
  border: 1px solid var(--card-edge);
  border-radius: var(--rounder);
  background: var(--paper);
  color: inherit;
  overflow-wrap: anywhere;
  text-decoration: none;
}
.state {
  color: var(--river);
  font-size: var(--size-s);
  font-weight: 600;
}
[data-waits] .state {
  color: var(--lantern);
}
[data-late] .state {
  color: var(--seal);
}
</style>
