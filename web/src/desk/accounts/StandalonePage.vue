<script setup lang="ts">
import ManualLink from '../../ui/ManualLink.vue'

/** A centred page without navigation, which also works when signed out. */
defineProps<{ title: string }>()
</script>

<template>
  <main>
    <div class="column">
      <header>
        <img src="/icon.svg" alt="" width="48" height="48" />
        <ManualLink />
        <h1>{{ title }}</h1>
      </header>
      <slot />
    </div>
  </main>
</template>

<style scoped>
main {
  display: grid;
  min-height: calc(100vh - var(--above));
  padding: var(--gap-6) var(--gap-4);
  place-items: center;
}
.column {
  display: grid;
  gap: var(--gap-4);
  width: min(100%, 24rem);
}
header {
  display: grid;
  align-items: center;
  gap: var(--gap-3);
  grid-template-columns: 1fr auto;
}
h1 {
  grid-column: 1 / -1;
}
</style>
