<script setup lang="ts">
/** One selectable row of a desk's list. */
export interface Row {
  key: string
  name: string
  hint: string
  /** A status label beside the name. */
  state?: string
  /** Highlights the status, because somebody has to act. */
  waits?: boolean
  /** How far the row is indented in a tree. */
  level?: number
}
defineProps<{ rows: Row[]; chosen: string }>()
const emit = defineEmits<{ choose: [key: string] }>()
</script>

<template>
  <ul>
    <li v-for="row in rows" :key="row.key" :style="row.level ? { '--level': row.level } : undefined">
      <button type="button" :aria-current="row.key === chosen" @click="emit('choose', row.key)">
        <span class="name">{{ row.name }}</span>
        <span v-if="row.state" class="state" :class="{ waits: row.waits }">{{ row.state }}</span>
        <span class="soft hint">{{ row.hint }}</span>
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
  padding-left: calc(var(--gap-4) * (1 + var(--level, 0)));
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
