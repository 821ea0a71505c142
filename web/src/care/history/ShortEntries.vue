<script setup lang="ts">
import type { HistoryEntry } from '../../api/types'
import MetaLine from '../../ui/MetaLine.vue'
import { describeDue, entryLink, KIND_ICONS, stateLabel, stateTone } from './entries'
import { keyOf } from './history'
import { t } from './words'

/** Entries of a history in a narrow column. `describe` gives the facts below a title, and the slot follows them. */
defineProps<{ entries: readonly HistoryEntry[]; describe: (entry: HistoryEntry) => string[] }>()
defineSlots<{ default?(props: { entry: HistoryEntry }): unknown }>()
</script>

<template>
  <ul v-if="entries.length" class="short-entries">
    <li v-for="entry in entries" :key="keyOf(entry)">
      <component :is="KIND_ICONS[entry.kind]" />
      <div>
        <component :is="entryLink(entry) ? 'a' : 'p'" class="title" :href="entryLink(entry)">
          {{ entry.title || t.kinds[entry.kind] }}
        </component>
        <p class="facts">
          <b v-if="entry.is_late" class="fault">{{ describeDue(entry) }}</b>
          <span v-else-if="stateLabel(entry)" class="state" :data-tone="stateTone(entry)">{{ stateLabel(entry) }}</span>
          <MetaLine :parts="[entry.is_open && !entry.is_late && describeDue(entry), ...describe(entry)]" />
        </p>
        <slot :entry="entry" />
      </div>
    </li>
  </ul>
</template>

<style scoped>
.short-entries {
  display: grid;
  gap: var(--gap-3);
}
li {
  display: grid;
  gap: 0.625rem;
  grid-template-columns: auto minmax(0, 1fr);
  line-height: 1.5;
  break-inside: avoid;
}
.lucide {
  margin-top: 0.2em;
  color: var(--ink-soft);
}
.title {
  display: block;
  min-height: 1.5rem;
  color: inherit;
  text-decoration: none;
}
a.title:hover {
  color: var(--river);
  text-decoration: underline;
}
.facts > :not(:last-child) {
  margin-right: var(--gap-2);
}
.state {
  color: var(--tone, var(--ink));
  font-size: var(--size-s);
}
.facts + :deep(.button) {
  margin-top: var(--gap-1);
}
</style>
