<script setup lang="ts">
/** Fits the results and two rows of two panels into the height of their parent. A narrow screen stacks them. */
defineSlots<{ default(): unknown }>()
</script>

<template>
  <div class="board"><slot /></div>
</template>

<style scoped>
.board {
  display: grid;
  gap: var(--gap-4);
  padding: var(--gap-4);
  grid-template-columns: minmax(0, 1fr);
}
@media screen and (min-width: 60rem) {
  .board {
    --tile-pad: 1rem 1.25rem;
    --row-pad: 0.35rem;
    --pile: 4rem;
    height: 100%;
    min-height: 35rem;
    padding: var(--gap-4) var(--pad);
    grid-template: auto minmax(0, 1fr) auto / repeat(2, minmax(0, 1fr));
  }
  .board > :deep(:first-child) {
    grid-column: 1 / -1;
  }
}
@media screen and (min-width: 60rem) and (max-height: 52rem) {
  .board {
    --tile-pad: 0.5rem 1rem;
    --row-pad: 0.125rem;
    --pile: 2.5rem;
    gap: var(--gap-3);
    padding: var(--gap-3) var(--pad);
  }
}
@media print {
  .board {
    --pile: 2.5rem;
    display: block;
  }
  .board > :deep(*) {
    margin-bottom: var(--gap-3);
    break-inside: avoid;
  }
}
</style>
