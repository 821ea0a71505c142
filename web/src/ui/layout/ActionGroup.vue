<script setup lang="ts">
/** A group of buttons in an `ActionBar` that answer one question, which is its `label`. */
defineProps<{ label: string }>()
</script>

<template>
  <div role="group" :aria-label="label">
    <p class="soft" aria-hidden="true">{{ label }}</p>
    <div class="joined"><slot /></div>
  </div>
</template>

<style scoped>
.joined {
  display: flex;
  flex-wrap: wrap;
  gap: 2px;
  margin-top: var(--gap-1);
}
.joined > :deep(.button) {
  gap: 0.375rem;
  padding: 0 var(--gap-2);
  border-radius: 0;
}
.joined > :deep(.button:first-child) {
  border-top-left-radius: var(--round);
  border-bottom-left-radius: var(--round);
}
.joined > :deep(.button:last-child) {
  border-top-right-radius: var(--round);
  border-bottom-right-radius: var(--round);
}
</style>
