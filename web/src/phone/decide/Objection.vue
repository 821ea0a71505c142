<script setup lang="ts">
import { computed } from 'vue'
import { ObjectToVoteLimits } from '../../api/lengths'
import { useQuery } from '../../api/query'
import { url } from '../../api/routes'
import type { VoteView } from '../../api/types'
import { t } from '../../decisions/vote/words'
import AppForm from '../../forms/AppForm.vue'
import { useForm } from '../../forms/form'
import TextField from '../../forms/TextField.vue'
import { formatDateTime } from '../../time/format'

/** Files an objection (异议) to the roll or the result, and lists the user's objections with their answers. */
const props = defineProps<{ vote: VoteView }>()
const path = url('/votes/{vote_id}/objections', props.vote)
const objectionsQuery = useQuery(() => path)
const myObjections = computed(() => objectionsQuery.data.value?.items.filter(({ mine }) => mine) ?? [])
const form = useForm({ draft: `objection ${props.vote.vote_id}`, initial: { text: '' } })

const objectionTarget = computed(() => (props.vote.state === 'published' ? 'result' : 'roll'))
const mayObject = computed(() => {
  const { state, roll_objections_until: until } = props.vote
  return state === 'published' || (['roll_published', 'roll_frozen', 'noticed'].includes(state) && !!until)
})

const submit = () => form.post(path, { text: form.values.text.trim() }).finally(() => void objectionsQuery.refresh())
</script>

<template>
  <section v-if="mayObject || myObjections.length" class="card">
    <h2>{{ t.objections }}</h2>
    <div v-for="objection in myObjections" :key="objection.objection_id">
      <p class="user-text">{{ objection.text }}</p>
      <p v-if="objection.upheld === null" class="soft">
        {{ objection.due_at ? t.answerBy(formatDateTime(objection.due_at)) : t.unanswered }}
      </p>
      <p v-else class="answer">
        <strong>{{ objection.upheld ? t.upheld : t.dismissed }}</strong>
        {{ objection.reason }}
      </p>
    </div>
    <details v-if="mayObject">
      <summary>{{ t.object[objectionTarget] }}</summary>
      <AppForm :form="form" :action="submit" :submit-label="t.handIn" secondary>
        <TextField
          id="objection"
          v-model="form.values.text"
          name="text"
          :label="t.objectHow[objectionTarget]"
          rows="2"
          required
          v-bind="ObjectToVoteLimits.text"
        />
      </AppForm>
    </details>
  </section>
</template>

<style scoped>
summary {
  min-height: var(--touch);
  color: var(--river);
  line-height: var(--touch);
  cursor: pointer;
}
.answer {
  margin-top: var(--gap-1);
  padding-left: var(--gap-3);
  border-left: 3px solid var(--river);
}
</style>
