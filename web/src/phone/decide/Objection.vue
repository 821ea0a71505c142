<script setup lang="ts">
import { computed } from 'vue'
import { read } from '../../api/answers'
import { ObjectToVoteLimits } from '../../api/lengths'
import { url } from '../../api/routes'
import type { VoteView } from '../../api/types'
import { t } from '../../decisions/vote/words'
import { draft } from '../../forms/legacyDraft'
import { useSteps } from '../../forms/steps'
import { formatDateTime } from '../../time/format'
import ErrorMessage from '../../ui/ErrorMessage.vue'

/** 异议 to the roll or to the result, and what was answered to one's own. */
const props = defineProps<{ vote: VoteView }>()
const path = url('/votes/{vote_id}/objections', props.vote)
const found = read(() => path)
const own = computed(() => found.answer.value?.items.filter(({ mine }) => mine) ?? [])
const form = draft(`objection ${props.vote.vote_id}`, { text: '' }, [])
const fields = form.fields
const { act, sending } = useSteps(() => void found.refresh())

const about = computed(() => (props.vote.state === 'published' ? 'result' : 'roll'))
const mayObject = computed(() => {
  const { state, roll_objections_until: until } = props.vote
  return state === 'published' || (['roll_published', 'roll_frozen', 'noticed'].includes(state) && !!until)
})

async function submit() {
  if (!(await act(path, { text: fields.value.text.trim() }))) form.clear()
}
</script>

<template>
  <section v-if="mayObject || own.length" class="card">
    <h2>{{ t.objections }}</h2>
    <div v-for="each in own" :key="each.objection_id">
      <p class="text">{{ each.text }}</p>
      <p v-if="each.upheld === null" class="soft">{{ each.due_at ? t.answerBy(formatDateTime(each.due_at)) : t.unanswered }}</p>
      <p v-else class="answer"><strong>{{ each.upheld ? t.upheld : t.dismissed }}</strong> {{ each.reason }}</p>
    </div>
    <details v-if="mayObject">
      <summary>{{ t.object[about] }}</summary>
      <form @submit.prevent="submit">
        <label for="objection">{{ t.objectHow[about] }}</label>
        <textarea id="objection" v-model="fields.text" class="input" :readonly="sending.busy" required v-bind="ObjectToVoteLimits.text" />
        <ErrorMessage :error="sending.error" />
        <button class="button" :disabled="sending.busy">{{ t.handIn }}</button>
      </form>
    </details>
  </section>
</template>

<style scoped>
form {
  display: grid;
  gap: var(--gap-3);
}
summary {
  min-height: var(--touch);
  color: var(--river);
  line-height: var(--touch);
  cursor: pointer;
}
.text {
  white-space: pre-wrap;
  overflow-wrap: anywhere;
}
.answer {
  margin-top: var(--gap-1);
  padding-left: var(--gap-3);
  border-left: 3px solid var(--river);
}
</style>
