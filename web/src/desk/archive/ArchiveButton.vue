<script setup lang="ts">
import { useAction } from '../../api/action'
import { api } from '../../api/client'
import type { Todo } from '../../api/types'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import KeyCap from '../../ui/KeyCap.vue'
import { useKeys } from '../../ui/keys'
import { t } from './words'

/** Archives cases after asking once for confirmation. */
const props = defineProps<{ todos: Todo[] }>()
const emit = defineEmits<{ done: [message: string] }>()

/** The most cases that one request may name. */
const BATCH_SIZE = 100
const sending = useAction()

async function archiveAll() {
  const remaining = props.todos.map(todo => ({ case_id: todo.case_id! }))
  const count = remaining.length
  const refusals: string[] = []
  while (remaining.length) {
    const { items } = await api.post('/cases/bulk', { step: 'archive', items: remaining.splice(0, BATCH_SIZE) })
    refusals.push(...items.flatMap(({ problem }) => problem?.title ?? []))
  }
  const refusal = refusals[0] ? t.refused(refusals.length, refusals[0]) : ''
  if (refusals.length === count) sending.error = refusal
  else emit('done', `${t.archived(count - refusals.length)} ${refusal}`.trim())
}
async function archive() {
  if (!sending.busy && confirm(t.reallyArchive(props.todos.length))) await sending.run(archiveAll)
}
useKeys([{ keys: ['a'], name: () => t.archive(props.todos.length), handler: () => void archive() }])
</script>

<template>
  <button type="button" class="button main" :disabled="sending.busy" @click="archive">
    {{ t.archive(todos.length) }}
    <KeyCap of="a" />
  </button>
  <ErrorMessage :error="sending.error" />
</template>
