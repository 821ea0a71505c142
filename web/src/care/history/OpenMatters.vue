<script setup lang="ts">
import { computed } from 'vue'
import type { Query } from '../../api/query'
import type { History } from '../../api/types'
import { formatDate } from '../../time/format'
import ItemRow from '../../ui/ItemRow.vue'
import PageSection from '../../ui/layout/PageSection.vue'
import Tag from '../../ui/Tag.vue'
import { describeDue, describeEntry, entryLink, KIND_ICONS, stateLabel, stateTone } from './entries'
import { keyOf, type Members } from './history'
import HistoryStatus from './HistoryStatus.vue'
import ShortEntries from './ShortEntries.vue'
import SupplyLink from './SupplyLink.vue'
import UnlistedNote from './UnlistedNote.vue'
import { t } from './words'

/** The open matters of a household or a person. `compact` is for a rail or a phone. */
const props = defineProps<{ query: Query<History>; members?: Members | undefined; compact?: boolean }>()
const entries = computed(() => props.query.data.value?.open ?? [])
const names = computed(() => props.query.data.value?.names ?? {})
</script>

<template>
  <PageSection :heading="t.open" :note="entries.length ? t.count(entries.length) : undefined">
    <template v-if="$slots.end" #end><slot name="end" /></template>
    <HistoryStatus :query="query" :is-empty="!entries.length" />
    <ShortEntries
      v-if="compact"
      v-slot="{ entry }"
      :entries="entries"
      :describe="each => describeEntry(each, names, members)"
    >
      <SupplyLink :entry="entry" />
    </ShortEntries>
    <ul
      v-else-if="entries.length"
      class="matters"
      :class="{ 'has-buttons': entries.some(each => each.missing_papers?.length) }"
    >
      <li v-for="entry in entries" :key="keyOf(entry)">
        <ItemRow
          :icon="KIND_ICONS[entry.kind]"
          :title="entry.title || t.kinds[entry.kind]"
          :facts="[t.kinds[entry.kind], formatDate(entry.at), ...describeEntry(entry, names, members)]"
          :to="entryLink(entry)"
          :disabled="!entryLink(entry) || undefined"
        >
          <Tag v-if="stateLabel(entry)" :tone="stateTone(entry)">{{ stateLabel(entry) }}</Tag>
          <span class="deadline" :class="entry.is_late ? 'fault' : 'soft'">{{ describeDue(entry) }}</span>
        </ItemRow>
        <SupplyLink :entry="entry" />
      </li>
    </ul>
    <UnlistedNote />
  </PageSection>
</template>

<style scoped>
.matters {
  border: 1px solid var(--line);
  border-radius: var(--rounder);
}
.matters > li {
  display: grid;
  align-items: center;
  grid-template-columns: minmax(0, 1fr);
}
.matters > li + li {
  border-top: 1px solid var(--hair);
}
.has-buttons > li {
  gap: var(--gap-1);
  padding-right: var(--gap-3);
  grid-template-columns: minmax(0, 1fr) 6.5rem;
}
.matters .item-row:disabled {
  background: none;
  cursor: default;
}
.matters .button {
  padding: 0 var(--gap-1);
}
.deadline {
  flex: none;
  min-width: 4.5rem;
  text-align: right;
}
</style>
