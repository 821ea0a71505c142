<script setup lang="ts">
import { Lock } from '@lucide/vue'
import { computed, ref, shallowRef, watch } from 'vue'
import { useAction } from '../../api/action'
import { api } from '../../api/client'
import { url } from '../../api/routes'
import type { History, HistoryEntry, HistoryKind } from '../../api/types'
import { hasRole } from '../../session/session'
import { formatDate } from '../../time/format'
import Chips from '../../ui/Chips.vue'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import PageSection from '../../ui/layout/PageSection.vue'
import MetaLine from '../../ui/MetaLine.vue'
import Tag from '../../ui/Tag.vue'
import { t as round } from '../round/words'
import { describeEntry, entryLink, KIND_ICONS, stateLabel, stateTone } from './entries'
import { keyOf, type HistorySubject, type Members } from './history'
import { t } from './words'

/** What has happened, newest first. It starts with the page `first`, and loads other kinds and older entries. */
const props = defineProps<{
  subject: HistorySubject
  first: History
  members?: Members | undefined
  /** Names an entry's door, in the history of a building. */
  doorOf?: (entry: HistoryEntry) => string
}>()

const kinds: HistoryKind[] = [
  ...(hasRole('clerk') ? (['report', 'application'] as const) : []),
  ...(['errand', 'visit', 'check', 'notice'] as const),
  ...(props.doorOf ? (['decision'] as const) : []),
]
const chosen = ref<HistoryKind | 'all'>('all')
const options = computed(() => [
  { value: 'all' as const, name: t.all },
  ...kinds.map(value => ({ value, name: t.kinds[value] })),
])
/** The pages that the reader has asked for. Without any, `first` is shown, which keeps itself current. */
const loaded = shallowRef<History[] | null>(null)
const pages = computed(() => loaded.value ?? [props.first])
const entries = computed(() => pages.value.flatMap(({ items }) => items))
const names = computed(() => Object.assign({}, ...pages.value.map(page => page.names)))
const nextCursor = computed(() => pages.value[pages.value.length - 1]?.next_cursor)
const loading = useAction({ concurrent: true })

const loadMore = () =>
  loading.run(async () => {
    const [kind, before] = [chosen.value, pages.value]
    const query = { ...props.subject, kind: kind === 'all' ? null : kind, cursor: nextCursor.value }
    const page = await api.get(url('/homes/history', query))
    if (kind === chosen.value) loaded.value = [...before, page]
  })

watch(chosen, kind => {
  loaded.value = kind === 'all' ? null : []
  if (kind !== 'all') void loadMore()
})
</script>

<template>
  <PageSection :heading="t.timeline">
    <template #end><Chips v-model="chosen" :label="t.timeline" :options="options" /></template>
    <ol v-if="entries.length">
      <li v-for="entry in entries" :key="keyOf(entry)">
        <span class="mark"><component :is="KIND_ICONS[entry.kind]" /></span>
        <span class="soft kind">{{ t.kinds[entry.kind] }}</span>
        <details v-if="entry.confidential" class="what">
          <summary>{{ round.confidentialEntry }}</summary>
          <p>{{ entry.title }}</p>
          <MetaLine :parts="describeEntry(entry, names, members)" />
        </details>
        <p v-else class="what">
          <component :is="entryLink(entry) ? 'a' : 'span'" :href="entryLink(entry)">
            {{ entry.title || t.kinds[entry.kind] }}
          </component>
          <MetaLine :parts="[doorOf?.(entry), ...describeEntry(entry, names, members)]" />
        </p>
        <Tag v-if="stateLabel(entry)" :tone="stateTone(entry)">{{ stateLabel(entry) }}</Tag>
        <time class="soft" :datetime="entry.at">{{ formatDate(entry.at) }}</time>
      </li>
    </ol>
    <p v-else-if="pages.length && !pages[0]!.missing.length" class="soft">{{ t.noEntries }}</p>
    <ErrorMessage :error="loading.error" />
    <div class="wrap foot">
      <p class="soft">
        <Lock />
        {{ t.leftOut }}
      </p>
      <button v-if="nextCursor" type="button" class="button plain unprinted" :disabled="loading.busy" @click="loadMore">
        {{ t.earlier }}
      </button>
    </div>
  </PageSection>
</template>

<style scoped>
li {
  position: relative;
  display: flex;
  flex-wrap: wrap;
  align-items: baseline;
  gap: 0 var(--gap-3);
  padding: 0.4375rem 0 0.4375rem 2.25rem;
}
li:not(:last-child)::before {
  content: '';
  position: absolute;
  top: 1.25rem;
  left: 0.75rem;
  height: 100%;
  border-left: 1px solid var(--line);
}
.mark {
  position: absolute;
  top: 0.375rem;
  left: 0;
  display: grid;
  place-items: center;
  width: 1.5625rem;
  height: 1.5625rem;
  border-radius: 50%;
  background: var(--sunk);
  color: var(--ink-soft);
  font-size: 0.75rem;
}
.what {
  flex: 1 1 100%;
  order: 1;
  overflow-wrap: anywhere;
}
.what > :first-child {
  margin-right: var(--gap-2);
  color: inherit;
  text-decoration: none;
}
.what > a:hover {
  color: var(--river);
  text-decoration: underline;
}
time {
  margin-left: auto;
}
.foot {
  justify-content: space-between;
}
.foot .lucide {
  vertical-align: -0.2em;
}
@media (min-width: 48rem) {
  .what {
    flex-basis: 0;
    order: 0;
  }
  time {
    min-width: 4.5rem;
    text-align: right;
  }
}
</style>
