<script setup lang="ts">
/** What can be done with the open matter: buttons with their `KeyCap`, at most one of them `main`. `end` is for rare ones. */
defineProps<{ label: string }>()
defineSlots<{ default?(): unknown; end?(): unknown }>()
</script>

<template>
  <div class="action-bar" role="group" :aria-label="label">
    <slot />
    <div v-if="$slots.end" class="wrap bar-end"><slot name="end" /></div>
  </div>
</template>

<style scoped>
.action-bar {
  display: flex;
  flex-wrap: wrap;
  align-items: flex-end;
  gap: var(--gap-2);
  padding: var(--gap-3) var(--pad);
  border-top: 1px solid var(--line);
  background: var(--paper);
}
.bar-end {
  margin-left: auto;
}
/* Menus open upwards, since the window ends below the bar. */
.action-bar :deep(.action-menu > div) {
  top: auto;
  bottom: 100%;
}
</style>
