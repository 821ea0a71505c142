<script setup lang="ts">
// A confirmation that floats above the pane's bar. Screen readers announce it.
</script>

<template>
  <p class="told unprinted" role="status"><slot /></p>
</template>

<style scoped>
.told {
  position: fixed;
  z-index: 3;
  right: var(--gap-6);
  bottom: 6.5rem;
  max-width: min(28rem, 85vw);
  padding: var(--gap-3) var(--gap-4);
  border-radius: var(--round);
  background: var(--ink);
  color: var(--paper);
  box-shadow: var(--lift);
}
.told:empty {
  display: none;
}
.told :deep(a),
.told :deep(button) {
  margin-left: var(--gap-3);
  padding: 0;
  border: 0;
  background: none;
  color: inherit;
  font-weight: 650;
  text-decoration: underline;
  cursor: pointer;
}
</style>
