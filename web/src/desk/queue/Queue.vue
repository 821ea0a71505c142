<script setup lang="ts">
import { computed } from 'vue'
import type { ListQuery, Query } from '../../api/query'
import { readNames } from '../../district/names'
import DangerLabel from '../../ui/danger/DangerLabel.vue'
import Listing from '../../ui/Listing.vue'
import Panes from '../Panes.vue'
import type { QueueRow, QueueState } from './queue'
import { t } from './words'

/** A work queue beside the selected item. Its state comes from `useQueue`. */
const props = defineProps<{
  title: string
  rows: QueueRow[]
  queue: QueueState
  /** The query that loads the rows. */
  query: Query<unknown> & Partial<ListQuery<unknown>>
  /** The text for an empty queue. */
  emptyText?: string
  /** Rows can be ticked for a bulk action. */
  canPick?: boolean
}>()

const { selectedKey, checkedKeys, notice, choose, toggleChecked } = props.queue
void readNames()
const lateCount = computed(() => props.rows.filter(({ due }) => due?.isLate).length)
const isAllChecked = computed(() => !!props.rows.length && checkedKeys.value.length === props.rows.length)
const toggleAll = () => (checkedKeys.value = isAllChecked.value ? [] : props.rows.map(({ key }) => key))
</script>

<template>
  <Panes :title="title" :chosen="!!selectedKey" @back="choose('')">
    <template #list>
      <div class="tools">
        <slot name="tools" />
        <div class="count">
          <label v-if="canPick && rows.length">
            <input type="checkbox" :checked="isAllChecked" @change="toggleAll" />
            {{ t.pickAll }}
          </label>
          <span class="soft" role="status">
            {{ query.data.value ? t.count(rows.length, !!query.hasMore?.()) : '' }}
            <b v-if="lateCount" class="late">· {{ t.lateCount(lateCount) }}</b>
          </span>
        </div>
      </div>
      <div class="queue">
        <div class="rows">
          <Listing :query="query" :empty="!rows.length" :empty-text="emptyText ?? t.allDone">
            <ol>
              <li v-for="row in rows" :key="row.key" :class="{ canPick, current: row.key === selectedKey }">
                <label v-if="canPick" class="pick">
                  <input
                    type="checkbox"
                    :checked="checkedKeys.includes(row.key)"
                    :aria-label="t.pick(row.title)"
                    @change="toggleChecked(row.key)"
                  />
                </label>
                <button type="button" :aria-current="row.key === selectedKey" @click="choose(row.key)">
                  <span class="title" :class="{ wide: !row.status }">
                    <DangerLabel :certainty="row.certainty" />
                    {{ row.title }}
                  </span>
                  <span v-if="row.status" class="waits">{{ row.status }}</span>
                  <span class="soft note">{{ row.note }}</span>
                  <span v-if="row.due" class="due" :class="{ late: row.due.isLate }">{{ row.due.text }}</span>
                </button>
              </li>
            </ol>
          </Listing>
        </div>
        <footer v-if="checkedKeys.length">
          <span>{{ t.picked(checkedKeys.length) }}</span>
          <slot name="bulk" />
        </footer>
      </div>
    </template>
    <slot />
    <Teleport to="body">
      <p class="told" role="status">{{ notice }}</p>
    </Teleport>
  </Panes>
</template>

<style scoped>
.count {
  min-height: 2rem;
}
.count [role='status'] {
  margin-left: auto;
}
.queue {
  display: flex;
  flex-direction: column;
  min-height: 0;
}
.rows {
  position: relative;
  flex: 1;
  overflow: auto;
}
li {
  display: grid;
  border-top: 1px solid var(--line);
  border-left: 3px solid transparent;
}
.canPick {
  grid-template-columns: 2.75rem minmax(0, 1fr);
}
.pick {
  display: grid;
  place-items: center;
  cursor: pointer;
}
.pick input {
  width: 1.125rem;
  height: 1.125rem;
}
li button {
  display: grid;
  align-items: baseline;
  width: 100%;
  min-height: 3.75rem;
  padding: var(--gap-3) var(--gap-4) var(--gap-3) calc(var(--gap-4) - 3px);
  border: 0;
  background: none;
  text-align: left;
  cursor: pointer;
  gap: 0 var(--gap-3);
  grid-template-columns: minmax(0, 1fr) auto;
}
.canPick button {
  padding-left: var(--gap-2);
}
li:hover {
  background: var(--sunk);
}
li.current {
  border-left-color: var(--river);
  background: var(--paper);
}
li button:focus-visible {
  outline-offset: -3px;
}
.title,
.note {
  overflow: hidden;
  text-overflow: ellipsis;
  white-space: nowrap;
}
.title {
  font-weight: 600;
}
.title.wide {
  grid-column: 1 / -1;
}
.waits,
.due {
  text-align: right;
}
.waits {
  color: var(--lantern);
  font-size: var(--size-s);
  font-weight: 600;
}
.due {
  color: var(--ink-soft);
  font-size: var(--size-s);
  font-variant-numeric: tabular-nums;
}
.late {
  color: var(--seal);
  font-weight: 600;
}
.told {
  position: fixed;
  right: var(--gap-6);
  bottom: var(--gap-6);
  max-width: 28rem;
  padding: var(--gap-3) var(--gap-4);
  border-radius: var(--round);
  background: var(--ink);
  color: var(--paper);
}
.told:empty {
  display: none;
}
footer {
  position: sticky;
  bottom: 0;
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  justify-content: space-between;
  gap: var(--gap-2);
  padding: var(--gap-3) var(--gap-4);
  border-top: 1px solid var(--line);
  background: var(--paper);
}
</style>
