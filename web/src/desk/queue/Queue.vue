<script setup lang="ts">
import { computed } from 'vue'
import type { ListQuery } from '../../api/listQuery'
import type { Query } from '../../api/query'
import { readNames } from '../../district/names'
import DangerLabel from '../../ui/danger/DangerLabel.vue'
import ItemRow from '../../ui/ItemRow.vue'
import Listing from '../../ui/Listing.vue'
import Toast from '../inbox/Toast.vue'
import Panes from '../Panes.vue'
import type { QueueRow, QueueState } from './queue'
import { t } from './words'

/** A list of orders or cases beside the selected one. Its state comes from `useQueue`. */
const props = defineProps<{
  title: string
  rows: QueueRow[]
  queue: QueueState
  /** The query that loads the rows. */
  query: Query<unknown> & Partial<ListQuery<unknown>>
  /** The text for an empty queue. */
  emptyText: string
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
    <template #tools>
      <slot name="tools" />
      <div class="list-count">
        <label v-if="canPick && rows.length">
          <input type="checkbox" :checked="isAllChecked" @change="toggleAll" />
          {{ t.pickAll }}
        </label>
        <span class="soft" role="status">
          {{ query.data.value ? t.count(rows.length, !!query.hasMore?.()) : '' }}
          <b v-if="lateCount" class="late">· {{ t.lateCount(lateCount) }}</b>
        </span>
      </div>
    </template>
    <template #list>
      <Listing :query="query" :empty="!rows.length" :empty-text="emptyText">
        <ol class="queue">
          <li v-for="row in rows" :key="row.key">
            <label v-if="canPick" class="pick">
              <input
                type="checkbox"
                :checked="checkedKeys.includes(row.key)"
                :aria-label="t.pick(row.title)"
                @change="toggleChecked(row.key)"
              />
            </label>
            <ItemRow
              :facts="[row.status, row.note]"
              :due="row.due?.text"
              :due-tone="row.due?.isLate ? 'late' : undefined"
              :is-current="row.key === selectedKey"
              @click="choose(row.key)"
            >
              <template #title>
                <DangerLabel :certainty="row.certainty" />
                {{ row.title }}
              </template>
            </ItemRow>
          </li>
        </ol>
      </Listing>
      <div v-if="checkedKeys.length" class="wrap picked">
        <span>{{ t.picked(checkedKeys.length) }}</span>
        <slot name="bulk" />
      </div>
    </template>
    <slot />
    <Toast>{{ notice }}</Toast>
  </Panes>
</template>

<style scoped>
.picked {
  position: sticky;
  bottom: calc(-1 * var(--gap-3));
  padding: var(--gap-3);
  border-top: 1px solid var(--line);
  background: var(--paper);
  justify-content: space-between;
}
li {
  display: flex;
}
li > .item-row {
  min-width: 0;
}
.pick {
  display: grid;
  flex: none;
  padding: 0 var(--gap-1) 0 var(--gap-3);
  place-items: center;
  cursor: pointer;
}
.pick input {
  width: 1.125rem;
  height: 1.125rem;
}
.late {
  color: var(--seal);
  font-weight: 600;
}
</style>
