<script setup lang="ts">
import MenuButton from './MenuButton.vue'
import { t } from './words'

/** A menu for a page's rare actions. The slot holds buttons and links with the class `button`. */
defineProps<{ label?: string; alignStart?: boolean }>()
</script>

<template>
  <MenuButton class="action-menu unprinted" :class="{ 'align-start': alignStart }" :is-current="false">
    <template #label>{{ label ?? t.moreActions }}</template>
    <slot />
  </MenuButton>
</template>

<style>
.action-menu.action-menu > summary {
  color: var(--river);
}
.action-menu.align-start > div {
  right: auto;
  left: 0;
}
.action-menu > div > .button {
  display: flex;
  justify-content: space-between;
  width: 100%;
  border: 0;
  color: var(--ink);
  white-space: nowrap;
}
.action-menu > div > .button:disabled {
  color: var(--ink-soft);
}
</style>
