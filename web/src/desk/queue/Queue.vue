<script setup lang="ts">
import { computed } from 'vue'
import type { List, Reading } from '../../api/answers'
import { readNames } from '../../district/names'
import Listing from '../../ui/Listing.vue'
import Panes from '../Panes.vue'
import type { Line, Queue } from './queue'
import { t } from './words'

/** A list of what waits, and beside it what is open. */
const props = defineProps<{
  title: string
  lines: Line[]
  queue: Queue
  reading: Reading<unknown> & Partial<List<unknown>>
  nothing?: string
  canPick?: boolean
}>()

const { chosen, picked, notice, choose, pick } = props.queue
void readNames()
const late = computed(() => props.lines.filter(({ due }) => due?.isLate).length)
const hasAll = computed(() => !!props.lines.length && picked.value.length === props.lines.length)
const pickAll = () => (picked.value = hasAll.value ? [] : props.lines.map(({ key }) => key))
</script>

<template>
  <Panes :title="title" :chosen="!!chosen" @back="choose('')">
    <template #list>
      <div class="tools">
        <slot name="tools" />
        <div class="count">
          <label v-if="canPick && lines.length"><input type="checkbox" :checked="hasAll" @change="pickAll"> {{ t.pickAll }}</label>
          <span class="soft" role="status">{{ reading.answer.value ? t.count(lines.length, !!reading.hasMore?.()) : '' }}<b v-if="late" class="late"> · {{ t.lateCount(late) }}</b></span>
        </div>
      </div>
      <div class="queue">
        <div class="rows">
          <Listing :reading="reading" :empty="!lines.length" :nothing="nothing ?? t.allDone">
            <ol>
              <li v-for="each in lines" :key="each.key" :class="{ canPick, current: each.key === chosen }">
                <label v-if="canPick" class="pick"><input type="checkbox" :checked="picked.includes(each.key)" :aria-label="t.pick(each.title)" @change="pick(each.key)"></label>
                <button type="button" :aria-current="each.key === chosen" @click="choose(each.key)">
                  <span class="title" :class="{ wide: !each.waits }"><b v-if="each.isDanger" class="danger">{{ t.danger }}</b> {{ each.title }}</span>
                  <span v-if="each.waits" class="waits">{{ each.waits }}</span>
                  <span class="soft note">{{ each.note }}</span>
                  <span v-if="each.due" class="due" :class="{ late: each.due.isLate }">{{ each.due.text }}</span>
                </button>
              </li>
            </ol>
          </Listing>
        </div>
        <footer v-if="picked.length"><span>{{ t.picked(picked.length) }}</span><slot name="bulk" /></footer>
      </div>
    </template>
    <slot />
    <Teleport to="body"><p class="told" role="status">{{ notice }}</p></Teleport>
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
  accent-color: var(--river);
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
.danger {
  padding: 0 0.375rem;
  border-radius: 4px;
  background: var(--seal);
  color: var(--paper);
  font-size: var(--size-s);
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
