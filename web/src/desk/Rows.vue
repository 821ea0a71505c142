<script setup lang="ts">
/** What a desk offers to choose from, a row each. */
export interface Row {
  key: string
  name: string
  hint: string
  /** Shown beside the name; `waits` if somebody has to do something. */
  state?: string
  waits?: boolean
}
defineProps<{ rows: Row[]; chosen: string }>()
const emit = defineEmits<{ choose: [key: string] }>()
</script>

<template>
  <ul>
    <li v-for="each in rows" :key="each.key">
      <button type="button" :aria-current="each.key === chosen" @click="emit('choose', each.key)">
        <span class="name">{{ each.name }}</span>
        <span v-if="each.state" class="state" :class="{ waits: each.waits }">{{ each.state }}</span>
        <span class="soft hint">{{ each.hint }}</span>
      </button>
    </li>
  </ul>
</template>

<style scoped>
li {
  border-top: 1px solid var(--line);
}
button {
  display: grid;
  align-items: baseline;
  width: 100%;
  min-height: 3.75rem;
  padding: var(--gap-3) var(--gap-4);
  border: 0;
  border-left: 3px solid transparent;
  background: none;
  text-align: left;
  cursor: pointer;
  grid-template-columns: 1fr auto;
}
button:hover {
  background: var(--sunk);
}
[aria-current='true'] {
  border-left-color: var(--river);
  background: var(--paper);
}
.name {
  font-weight: 600;
}
.hint {
  overflow: hidden;
  grid-column: 1 / -1;
  text-overflow: ellipsis;
  white-space: nowrap;
}
.state {
  color: var(--ink-soft);
  font-size: var(--size-s);
}
.waits {
  color: var(--lantern);
  font-weight: 600;
}
@media (min-width: 60rem) {
  ul {
    position: relative;
    overflow: auto;
  }
}
ul:empty {
  display: none;
}
</style>
