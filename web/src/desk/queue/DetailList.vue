<script setup lang="ts">
/** A list of labelled values. Empty values are omitted. */
defineProps<{ items: [name: string, value: string | null | undefined][] }>()
</script>

<template>
  <dl>
    <div v-for="[name, value] in items.filter(([, text]) => text)" :key="name">
      <dt>{{ name }}</dt>
      <dd>{{ value }}</dd>
    </div>
  </dl>
</template>

<style scoped>
/* Two lists in a row read as one. */
dl + dl {
  margin-top: calc(-1px - var(--gap-4));
}
div {
  display: grid;
  gap: var(--gap-3);
  padding: var(--gap-2) 0;
  border-top: 1px solid var(--line);
  grid-template-columns: 5.5rem minmax(0, 1fr);
}
div:last-child {
  border-bottom: 1px solid var(--line);
}
dt {
  color: var(--ink-soft);
}
dd {
  white-space: pre-wrap;
  overflow-wrap: anywhere;
}
</style>
