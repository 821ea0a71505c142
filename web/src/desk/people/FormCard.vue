<script setup lang="ts">
import { onMounted, ref } from 'vue'

/** Holds the form that a button in the rail has opened, and brings it into view. */
const card = ref<HTMLElement>()
onMounted(() => {
  if (!card.value!.contains(document.activeElement)) card.value!.focus({ preventScroll: true })
  card.value!.scrollIntoView({ block: 'nearest' })
})
</script>

<template>
  <div ref="card" class="card form-card" tabindex="-1"><slot /></div>
</template>

<style scoped>
.form-card {
  max-width: 46rem;
  outline: 0;
  grid-template-columns: minmax(0, 1fr);
}
.form-card :deep(h3) {
  font-size: var(--size-l);
}
@media screen and (min-width: 60rem) {
  .form-card :deep(.form-buttons) {
    position: sticky;
    bottom: calc(-1 * var(--pad));
    margin-bottom: calc(-1 * var(--gap-2));
    padding: var(--gap-2) 0;
    background: var(--paper);
  }
}
</style>
