<script setup lang="ts">
import { onScopeDispose, ref } from 'vue'

/** A menu that opens below its label, and closes on Escape or a click anywhere else. */
defineProps<{ isCurrent: boolean }>()
const menu = ref<HTMLDetailsElement>()

function close(event: Event) {
  if (!menu.value?.open) return
  const isLabelClick = event.type === 'click' && menu.value.firstElementChild!.contains(event.target as Node)
  if (isLabelClick) return
  menu.value.open = false
  if (event.type === 'keydown') menu.value.querySelector('summary')!.focus()
}
addEventListener('click', close)
onScopeDispose(() => removeEventListener('click', close))
</script>

<template>
  <details ref="menu" @keydown.esc.stop="close">
    <summary :class="{ current: isCurrent }"><slot name="label" /></summary>
    <div><slot /></div>
  </details>
</template>

<style scoped>
details {
  position: relative;
  flex: none;
}
summary {
  display: flex;
  align-items: center;
  min-height: var(--touch);
  padding: 0 var(--gap-3);
  border-radius: var(--round);
  color: var(--ink-soft);
  white-space: nowrap;
  cursor: pointer;
}
summary::after {
  margin-left: var(--gap-2);
  border: 4px solid transparent;
  border-top-color: currentcolor;
  border-bottom: 0;
  content: '';
}
summary:hover {
  background: var(--sunk);
}
summary.current {
  background: var(--river-pale);
  color: var(--river-deep);
  font-weight: 650;
}
div {
  position: absolute;
  z-index: 20;
  top: 100%;
  right: 0;
  min-width: 9rem;
  padding: var(--gap-1);
  border: 1px solid var(--edge);
  border-radius: var(--round);
  background: var(--paper);
}
</style>
