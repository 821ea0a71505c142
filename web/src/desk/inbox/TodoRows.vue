<script setup lang="ts">
import { Lock, Mic } from '@lucide/vue'
import { computed, ref, watch } from 'vue'
import type { Todo } from '../../api/types'
import { certaintyIfDanger } from '../../ui/danger/certainty'
import DangerLabel from '../../ui/danger/DangerLabel.vue'
import ItemRow from '../../ui/ItemRow.vue'
import { KINDS } from './kinds'
import { dangerFacts, dueOf, factsOf, groupRows, titleOf, type Group } from './rows'
import { useInbox } from './state'
import { t } from './words'

/** The rows of 待办, in groups by urgency. */
const emit = defineEmits<{ open: [key: string] }>()
defineSlots<{ mark?(props: { todo: Todo }): unknown }>()
const inbox = useInbox()
const { list, ticks } = inbox

const groups = computed(() => groupRows(list.rows, list.now))
/** Format the number of rows in a group, which may have more than are loaded. */
function countOf(group: Group, rows: Todo[]): string {
  const isTruncated = list.hasMore && group !== 'danger'
  const hasOnlyOverdue = !groups.value.some(each => each.group === 'missed')
  if (isTruncated && group === 'late' && hasOnlyOverdue)
    return String(Math.max(rows.length, list.totalOf(inbox.chip).late - lateDangerCount.value))
  return isTruncated ? `${rows.length}+` : String(rows.length)
}
const lateDangerCount = computed(() => list.rows.filter(row => (row.danger || row.resembles_danger) && row.late).length)

function iconOf(todo: Todo) {
  if (todo.kind === 'triage' && todo.also?.includes('unheard')) return Mic
  return todo.kind === 'triage' && todo.confidential ? Lock : KINDS[todo.kind].icon
}
const certainty = (todo: Todo) => (todo.danger ? certaintyIfDanger(dangerFacts(todo)) : undefined)

const root = ref<HTMLElement>()
watch(
  () => inbox.current?.key,
  () => root.value?.querySelector('[aria-current]')?.scrollIntoView({ block: 'nearest' }),
  { flush: 'post' },
)
</script>

<template>
  <div ref="root" class="queue" :class="{ ticking: ticks.keys.size }">
    <section v-for="{ group, rows } in groups" :key="group" :data-group="group">
      <h2>
        {{ t.groups[group] }}
        <span>{{ countOf(group, rows) }}</span>
      </h2>
      <ol>
        <li
          v-for="todo in rows"
          :key="todo.key"
          :data-todo="todo.key"
          :data-kind="todo.kind"
          :data-waiting="todo.kind === 'triage' ? todo.key : undefined"
        >
          <ItemRow
            :icon="iconOf(todo)"
            :icon-tone="todo.danger ? (todo.certain ? 'late' : 'wait') : undefined"
            :facts="factsOf(todo, list.names)"
            :due="dueOf(todo, list.now)?.text"
            :due-tone="dueOf(todo, list.now)?.tone"
            :is-current="todo.key === inbox.current?.key"
            :tabindex="inbox.current && !inbox.isCurrentGone && todo.key !== inbox.current.key ? -1 : 0"
            @click="emit('open', todo.key)"
          >
            <template #title>
              <DangerLabel :certainty="certainty(todo)" />
              <slot name="mark" :todo="todo" />
              {{ titleOf(todo, list.names) }}
            </template>
          </ItemRow>
          <label v-if="ticks.canTick(todo)">
            <input
              type="checkbox"
              tabindex="-1"
              :checked="ticks.keys.has(todo.key)"
              :aria-label="`${t.tick} ${todo.number ?? titleOf(todo, list.names)}`"
              @click="ticks.toggle(todo, $event.shiftKey)"
            />
          </label>
        </li>
      </ol>
    </section>
  </div>
</template>

<style scoped>
h2 {
  position: sticky;
  z-index: 1;
  top: 0;
  padding: var(--gap-2) var(--gap-3) var(--gap-1);
  background: var(--paper);
  color: var(--ink-soft);
  font-size: var(--size-s);
  font-weight: 600;
}
h2 span {
  font-weight: 400;
}
[data-group='danger'] h2,
[data-group='late'] h2,
[data-group='missed'] h2 {
  color: var(--seal);
}
li {
  position: relative;
}
.item-row {
  scroll-margin: 4rem 0;
}
/* The box takes the place of the row's icon. */
label {
  position: absolute;
  top: calc(50% - 1rem);
  left: var(--gap-3);
  display: grid;
  place-items: center;
  width: 2rem;
  height: 2rem;
  border-radius: var(--round);
  background: var(--ground);
  opacity: 0;
  cursor: pointer;
}
li:hover label,
.ticking label {
  opacity: 1;
}
input {
  width: 1rem;
  height: 1rem;
  margin: 0;
}
@media (hover: none) {
  label {
    opacity: 1;
  }
}
</style>
