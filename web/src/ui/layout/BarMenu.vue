<script setup lang="ts">
import { Ellipsis } from '@lucide/vue'
import MenuButton from '../MenuButton.vue'
import { t } from '../words'

// The menu at the end of an `ActionBar`. The slot holds buttons and links with the class `button`.
</script>

<template>
  <MenuButton class="bar-menu" :is-current="false">
    <template #label>
      <Ellipsis />
      <span class="unseen">{{ t.moreActions }}</span>
    </template>
    <slot />
  </MenuButton>
</template>

<style>
.bar-menu.bar-menu > summary {
  justify-content: center;
  width: var(--touch);
  padding: 0;
}
.bar-menu.bar-menu > summary::after {
  content: none;
}
.bar-menu.bar-menu > div {
  top: auto;
  bottom: calc(100% + var(--gap-1));
  max-height: 70vh;
  overflow: auto;
  border-color: var(--line);
  box-shadow: var(--lift);
}
.bar-menu > div > .button {
  display: flex;
  justify-content: space-between;
  width: 100%;
  border: 0;
  background: none;
  color: var(--ink);
  font-weight: 400;
  white-space: nowrap;
}
.bar-menu > div > .button:hover {
  background: var(--sunk);
}
</style>
