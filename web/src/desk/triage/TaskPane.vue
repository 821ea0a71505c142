<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { allows } from '../../api/steps'
import type { CaseView, Todo, TodoKind } from '../../api/types'
import { stepLabel } from '../../steps/offered'
import KeyCap from '../../ui/KeyCap.vue'
import { useKeys } from '../../ui/keys'
import { useInbox } from '../inbox/state'
import { t as inboxWords } from '../inbox/words'
import CasePane from '../queue/CasePane.vue'
import { t } from './words'

/** A case that waits for something other than its category, such as a recording or an open question. */
const { todo } = defineProps<{ todo: Todo }>()
const emit = defineEmits<{ done: [] }>()
const inbox = useInbox()

/** The steps that finish each kind, the usual one first. The other kinds have their form in the case itself. */
const STEPS: Partial<Record<TodoKind, string[]>> = {
  question: ['answer_question', 'resume_triage'],
  redaction: ['redact'],
  release: ['release', 'mark_confidential'],
  time_claim: ['rule_on_result_time'],
}
/** A row that leaves the list this soon after a form was sent was done here, and not by a colleague. */
const OWN_CHANGE_MS = 10_000

const pane = ref<{ view: CaseView | null }>()
const step = ref('')
const steps = computed(() => {
  const view = pane.value?.view
  return view ? (STEPS[todo.kind] ?? []).filter(each => allows(view, each)) : []
})
useKeys(() =>
  STEPS[todo.kind]
    ? [
        {
          keys: ['enter'],
          name: () => inboxWords.kinds[todo.kind].name,
          handler: () => (step.value ||= steps.value[0] ?? ''),
        },
      ]
    : [],
)

let sentAt = -Infinity
const noteSending = () => (sentAt = performance.now())
watch(
  () => inbox.list.rows.some(row => row.key === todo.key && row.kind === todo.kind),
  isListed => !isListed && performance.now() - sentAt < OWN_CHANGE_MS && emit('done'),
  // Must run before the inbox switches to the pane of the row's new kind.
  { flush: 'sync' },
)
</script>

<template>
  <div class="task" @submit.capture="noteSending">
    <CasePane :id="todo.case_id!" ref="pane" v-model:step="step" :without="steps" @done="noteSending">
      <template #top="{ view }">
        <p v-if="todo.kind !== 'question'" class="what">{{ inboxWords.kinds[todo.kind].what }}</p>
        <p v-else-if="view.question" class="question">
          <strong>{{ t.question }}</strong>
          {{ view.question }}
        </p>
      </template>
      <template #actions="{ view }">
        <button
          v-for="(each, index) in steps"
          :key="each"
          type="button"
          class="button"
          :class="{ main: !index }"
          @click="step = each"
        >
          {{ stepLabel(view, each) }}
          <KeyCap v-if="!index" of="enter" />
        </button>
      </template>
    </CasePane>
  </div>
</template>

<style scoped>
.task {
  height: 100%;
}
.question {
  white-space: pre-wrap;
}
.what {
  padding: var(--gap-2) var(--gap-3);
  border-radius: var(--round);
  background: var(--lantern-pale);
  color: var(--lantern);
}
</style>
