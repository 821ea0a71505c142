<script setup lang="ts">
import { computed } from 'vue'
import type { Todo } from '../../api/types'
import { navigate } from '../../router/router'
import { formatDateTime } from '../../time/format'
import KeyCap from '../../ui/KeyCap.vue'
import { useKeys } from '../../ui/keys'
import ActionBar from '../../ui/layout/ActionBar.vue'
import PageLayout from '../../ui/layout/PageLayout.vue'
import MetaLine from '../../ui/MetaLine.vue'
import Tag from '../../ui/Tag.vue'
import { pageOf } from './kinds'
import { dueOf, factsOf, formatDue, titleOf } from './rows'
import { useInbox } from './state'
import { t } from './words'

/** The pane of a to-do that is handled on another page. It describes the to-do and links to that page. */
const props = defineProps<{ todo: Todo }>()
const { list } = useInbox()

const kind = computed(() => t.kinds[props.todo.kind])
const due = computed(() => dueOf(props.todo, list.now))
const facts = computed(() => [
  ...factsOf(props.todo, list.names).filter(fact => fact !== kind.value.name),
  props.todo.due_at ? t.dueAt(formatDue(props.todo.due_at)) : t.since(formatDateTime(props.todo.since)),
])
useKeys([{ keys: ['enter'], name: () => kind.value.action, handler: () => navigate(pageOf(props.todo)) }])
</script>

<template>
  <PageLayout :heading="titleOf(todo, list.names)" narrow>
    <template #above>
      <Tag tone="wait">{{ kind.name }}</Tag>
      <Tag v-if="due?.tone === 'late'" tone="late">{{ due.text }}</Tag>
    </template>
    <template #meta><MetaLine :parts="facts" /></template>
    <p>{{ kind.what }}</p>
    <template #bar>
      <ActionBar :label="kind.name">
        <a class="button main" :href="pageOf(todo)">
          {{ kind.action }}
          <KeyCap of="enter" />
        </a>
      </ActionBar>
    </template>
  </PageLayout>
</template>
