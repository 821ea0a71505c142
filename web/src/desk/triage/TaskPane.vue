<script setup lang="ts">
import { defineAsyncComponent, watch } from 'vue'
import type { Todo } from '../../api/types'
import { useInbox } from '../inbox/state'
import { t as inboxWords } from '../inbox/words'
import CasePane from '../queue/CasePane.vue'

/** A case that waits for something other than its category, such as a recording or an open question. */
const { todo } = defineProps<{ todo: Todo }>()
const emit = defineEmits<{ done: [] }>()
const inbox = useInbox()

const RedactionForm = defineAsyncComponent(() => import('../confidential/RedactionForm.vue'))

/** A row that leaves the list this soon after a form was sent was done here, and not by a colleague. */
const OWN_CHANGE_MS = 10_000
let sentAt = -Infinity
const noteSending = () => (sentAt = performance.now())
watch(
  () => inbox.list.rows.some(row => row.key === todo.key && row.kind === todo.kind),
  isListed => !isListed && performance.now() - sentAt < OWN_CHANGE_MS && emit('done'),
)
</script>

<template>
  <div class="task" @submit.capture="noteSending">
    <CasePane :id="todo.case_id!" :without="todo.kind === 'redaction' ? ['redact'] : []" @done="noteSending">
      <template #top>
        <p class="what">{{ inboxWords.kinds[todo.kind].what }}</p>
        <RedactionForm v-if="todo.kind === 'redaction'" :id="todo.case_id!" @done="emit('done')" />
      </template>
    </CasePane>
  </div>
</template>

<style scoped>
.task {
  height: 100%;
}
.what {
  padding: var(--gap-2) var(--gap-3);
  border-radius: var(--round);
  background: var(--lantern-pale);
  color: var(--lantern);
}
</style>
