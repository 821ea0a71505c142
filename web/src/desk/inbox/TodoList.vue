<script setup lang="ts">
import { computed, defineAsyncComponent } from 'vue'
import type { Todo } from '../../api/types'
import { account } from '../../session/session'
import Chips from '../../ui/Chips.vue'
import KeyCap from '../../ui/KeyCap.vue'
import { useKeys } from '../../ui/keys'
import Listing from '../../ui/Listing.vue'
import { words } from '../../words/words'
import { KINDS, kindsOf } from './kinds'
import { componentOf } from './panes'
import { useInbox } from './state'
import TodoRows from './TodoRows.vue'
import { t } from './words'

/** The left column of 待办: the chips, a kind's tools, the rows, and what can be done with the ticked ones. */
const emit = defineEmits<{ open: [key: string] }>()
defineSlots<{ tools?(): unknown; mark?(props: { todo: Todo }): unknown }>()
const StreetCounts = defineAsyncComponent(() => import('../cockpit/StreetCounts.vue'))
const inbox = useInbox()
const { list, ticks } = inbox

const tools = computed(() => {
  const loaders = inbox.chip === 'all' ? [] : kindsOf(inbox.chip).flatMap(kind => KINDS[kind].tools ?? [])
  return [...new Set(loaders)].map(componentOf)
})
const bulk = computed(() => ticks.todos[0] && KINDS[ticks.todos[0].kind].bulk)
const finishTicked = (message?: string) => inbox.finish(message, [...ticks.keys])

/** A clicked chip gives up the focus, so that Enter acts on the open row. */
function releaseFocus(event: MouseEvent) {
  if (event.detail) (event.target as Element).closest('button')?.blur()
}

useKeys([
  { keys: ['j', 'arrowdown'], name: () => t.next, handler: () => inbox.move(1) },
  { keys: ['k', 'arrowup'], name: () => t.previous, handler: () => inbox.move(-1) },
  { keys: ['x'], name: () => t.tick, handler: () => ticks.toggle(inbox.current) },
  { keys: ['v'], name: () => t.tickRange, handler: () => ticks.toggle(inbox.current, /* asRange */ true) },
  { keys: ['*'], name: () => t.tickAll, handler: ticks.toggleAll },
  { keys: ['escape'], name: () => t.clear, handler: () => ticks.keys.clear() },
])
</script>

<template>
  <section class="todo-list unprinted" :aria-label="t.title">
    <div class="head">
      <Chips
        v-if="list.query.data.value"
        v-model="inbox.chip"
        :label="t.byKind"
        :options="list.chips"
        @click="releaseFocus"
      />
      <p v-if="list.missing.length" class="missing" role="status">{{ t.missing(list.missing) }}</p>
      <slot name="tools" />
      <component :is="each" v-for="(each, index) in tools" :key="index" :todos="list.rows" />
    </div>
    <div class="rows">
      <Listing :query="list.query" :empty="false" empty-text="">
        <TodoRows @open="emit('open', $event)">
          <template #mark="{ todo }"><slot name="mark" :todo="todo" /></template>
        </TodoRows>
      </Listing>
      <button v-if="list.hasMore" type="button" class="button more" @click="list.more">{{ words.showMore }}</button>
    </div>
    <StreetCounts v-if="account?.street" :street="account.street" />
    <div v-if="ticks.todos.length" class="ticked wrap">
      <strong role="status">{{ t.ticked(ticks.todos.length) }}</strong>
      <button type="button" class="button plain" @click="ticks.toggleAll">
        {{ t.tickAll }}
        <KeyCap of="*" />
      </button>
      <button type="button" class="button plain" @click="ticks.keys.clear()">
        {{ t.clear }}
        <KeyCap of="escape" />
      </button>
      <div v-if="bulk" class="bulk">
        <component :is="componentOf(bulk)" :todos="ticks.todos" @done="finishTicked" />
      </div>
    </div>
  </section>
</template>

<style scoped>
.todo-list {
  display: flex;
  flex-direction: column;
  min-height: 0;
}
.head {
  display: grid;
  flex: none;
  gap: var(--gap-2);
  padding: var(--gap-4) var(--pad) var(--gap-1);
  grid-template-columns: minmax(0, 1fr);
}
.missing {
  padding: var(--gap-2) var(--gap-3);
  border-radius: var(--round);
  background: var(--lantern-pale);
  color: var(--lantern);
  font-size: var(--size-s);
}
.rows {
  position: relative;
  flex: 1;
  padding: 0 calc(var(--pad) - var(--gap-3)) var(--gap-4);
}
.more {
  display: flex;
  margin: var(--gap-3) auto 0;
}
.ticked {
  position: sticky;
  z-index: 2;
  bottom: 0;
  gap: var(--gap-1);
  padding: var(--gap-3) var(--pad);
  border-top: 1px solid var(--line);
  background: var(--paper);
}
.ticked strong {
  margin-right: auto;
}
.ticked > .button {
  padding: 0 var(--gap-1);
}
.bulk {
  flex-basis: 100%;
}
@media (min-width: 60rem) {
  .rows {
    overflow: auto;
  }
}
</style>
