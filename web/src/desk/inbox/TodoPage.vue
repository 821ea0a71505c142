<script setup lang="ts">
import { ChevronLeft, CircleCheckBig } from '@lucide/vue'
import { computed, ref } from 'vue'
import type { Todo } from '../../api/types'
import { navigate, wideScreen } from '../../router/router'
import KeyCap from '../../ui/KeyCap.vue'
import { useKeys } from '../../ui/keys'
import KeyScope from '../../ui/KeyScope.vue'
import Frame from '../Frame.vue'
import { KINDS, pageOf } from './kinds'
import LinkPane from './LinkPane.vue'
import { componentOf } from './panes'
import { usePaneSwitch } from './paneSwitch'
import { useInbox, type Notice } from './state'
import Toast from './Toast.vue'
import TodoList from './TodoList.vue'
import { t } from './words'

// The layout of 待办: the list beside the open matter. Narrow screens show one of the two.

defineSlots<{
  banner?(): unknown
  tools?(): unknown
  mark?(props: { todo: Todo }): unknown
  /** Replaces the pane of the open row's kind. */
  pane?(): unknown
  notice?(): unknown
}>()
const inbox = useInbox()
const { list } = inbox

const pane = computed(() => {
  const load = inbox.current && KINDS[inbox.current.kind].pane
  return load ? componentOf(load) : LinkPane
})
const isEmpty = computed(() => list.isSettled && !!list.query.data.value && !list.rows.length && !list.hasMore)
const isAllDone = computed(() => !list.totalOf('all').waiting && !list.missing.length)
/** Whether the ticked rows have a bulk action. If so, its shortcuts replace those of the open row. */
const hasBulkAction = computed(() => inbox.ticks.todos.some(todo => KINDS[todo.kind].bulk))

const detail = ref<HTMLElement>()
const onPaneInput = usePaneSwitch(inbox, detail)
/** Open a row and focus its pane, so that Enter acts on the matter and not on the row. */
function openRow(key: string) {
  inbox.open(key, wideScreen.matches ? undefined : 'pushState')
  detail.value?.focus({ preventScroll: true })
  if (!wideScreen.matches) scrollTo(0, 0)
}

useKeys([{ keys: ['o'], name: () => t.openPage, handler: () => inbox.current && navigate(pageOf(inbox.current)) }])

const onDone = (message?: string, link?: Notice['link']) => inbox.finish(message, undefined, link)
</script>

<template>
  <Frame :title="t.title">
    <div class="inbox" :class="{ chosen: inbox.current }">
      <div class="banner"><slot name="banner" /></div>
      <TodoList class="list" @open="openRow">
        <template #tools><slot name="tools" /></template>
        <template #mark="{ todo }"><slot name="mark" :todo="todo" /></template>
      </TodoList>
      <div ref="detail" class="detail" tabindex="-1" @input="onPaneInput">
        <template v-if="inbox.current">
          <button type="button" class="button plain back unprinted" @click="inbox.open(undefined)">
            <ChevronLeft />
            {{ t.title }}
          </button>
          <p v-if="inbox.isCurrentGone" class="gone unprinted" role="status">{{ t.gone }}</p>
          <p v-else-if="inbox.changedRow" class="gone unprinted" role="status">
            {{ t.changedTo(t.kinds[inbox.changedRow.kind].name) }}
            <button type="button" class="button plain" @click="inbox.switchPane({ hasInput: false })">
              {{ t.showChanged }}
            </button>
          </p>
          <div class="pane">
            <KeyScope :off="inbox.areKeysPaused || hasBulkAction">
              <slot name="pane">
                <component :is="pane" :key="inbox.current.key" :todo="inbox.current" @done="onDone" />
              </slot>
            </KeyScope>
          </div>
        </template>
        <div v-else-if="inbox.isPaused && list.rows.length" class="empty">
          <CircleCheckBig />
          <h2>{{ t.allClassified }}</h2>
          <button type="button" class="button main" @click="inbox.move(1)">
            {{ t.goOn }}
            <KeyCap of="j" />
          </button>
        </div>
        <div v-else-if="isEmpty" class="empty" data-empty>
          <CircleCheckBig />
          <h2>{{ isAllDone ? t.allDone : t.noneHere }}</h2>
          <p class="soft">{{ t.allDoneHow }}</p>
          <button v-if="inbox.chip !== 'all'" type="button" class="button" @click="inbox.chip = 'all'">
            {{ t.showAll }}
          </button>
        </div>
      </div>
    </div>
    <slot name="notice">
      <Toast>
        <template v-if="inbox.notice">
          {{ inbox.notice.text }}
          <a v-if="inbox.notice.link" :href="inbox.notice.link.to">{{ inbox.notice.link.name }}</a>
        </template>
      </Toast>
    </slot>
  </Frame>
</template>

<style scoped>
.detail {
  display: flex;
  flex-direction: column;
  outline: 0;
}
.back {
  align-self: flex-start;
}
.gone {
  padding: var(--gap-2) var(--pad);
  background: var(--lantern-pale);
  color: var(--lantern);
}
.empty {
  display: grid;
  justify-items: center;
  gap: var(--gap-2);
  margin: auto;
  padding: var(--gap-12) var(--pad);
  text-align: center;
}
.empty svg {
  width: 2.5rem;
  height: 2.5rem;
  color: var(--river);
}
@media (max-width: 59.99rem) {
  .chosen .list {
    display: none;
  }
}
@media screen and (min-width: 60rem) {
  .inbox {
    display: grid;
    height: 100%;
    grid-template: auto minmax(0, 1fr) / min(var(--list), 28vw) minmax(0, 1fr);
  }
  .banner {
    grid-column: 1 / -1;
  }
  .list {
    border-right: 1px solid var(--line);
  }
  .detail {
    min-height: 0;
  }
  .pane {
    position: relative;
    flex: 1;
    min-height: 0;
    overflow: auto;
  }
  .back {
    display: none;
  }
}
</style>
