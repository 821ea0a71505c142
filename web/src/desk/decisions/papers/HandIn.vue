<script setup lang="ts">
import { ref } from 'vue'
import { Problem } from '../../../api/call'
import { api } from '../../../api/client'
import { CorrectHandInLimits } from '../../../api/lengths'
import { url } from '../../../api/routes'
import type { VoteView } from '../../../api/types'
import AppForm from '../../../forms/AppForm.vue'
import ChoiceField from '../../../forms/ChoiceField.vue'
import { useForm } from '../../../forms/form'
import TextField from '../../../forms/TextField.vue'
import type { RollRow } from '../../../decisions/roll/rollSearch'
import { entryLabel } from './envelopes'
import EnvelopeSearch from './EnvelopeSearch.vue'
import { t } from './words'

/** Register the envelopes that come in while a vote is open. */
const props = defineProps<{ vote: VoteView }>()
const emit = defineEmits<{ registered: [] }>()
const undoForm = useForm({ draft: `hand-in-correction ${props.vote.vote_id}`, initial: { reason: '' } })
const channel = ref<'paper' | 'counter'>('paper')
const notice = ref('')
const search = ref<InstanceType<typeof EnvelopeSearch>>()
/** The entry just registered, or found to be registered already. It can be undone if the envelope was someone else's. */
const undoableEntry = ref<RollRow | null>(null)

async function register(entry: RollRow) {
  notice.value = ''
  try {
    await api.post(url('/votes/{vote_id}/hand-ins', props.vote), { entitlement_id: entry.id, channel: channel.value })
  } catch (error) {
    const hasVoted = error instanceof Problem && error.code === 'participated'
    undoableEntry.value = hasVoted ? entry : null
    throw hasVoted ? new Error(t.hasVoted(entryLabel(entry))) : error
  }
  undoableEntry.value = entry
  notice.value = t.registered(entryLabel(entry))
  emit('registered')
}

async function undo() {
  const entry = undoableEntry.value!
  notice.value = search.value!.taking.error = ''
  const body = { entitlement_id: entry.id, reason: undoForm.values.reason }
  await undoForm.post(url('/votes/{vote_id}/hand-ins/corrections', props.vote), body)
  undoableEntry.value = null
  notice.value = t.undone(entryLabel(entry))
  emit('registered')
}
</script>

<template>
  <section>
    <h3>{{ t.handIn }}</h3>
    <ChoiceField v-model="channel" :label="t.how" :options="t.channels" />
    <EnvelopeSearch ref="search" :vote="vote" :take-label="t.register" :take="register" @search="notice = ''">
      <p v-if="notice" class="told" role="status">{{ notice }}</p>
      <details v-if="undoableEntry" :key="undoableEntry.id">
        <summary>{{ t.wrong(entryLabel(undoableEntry)) }}</summary>
        <AppForm
          class="inline"
          :form="undoForm"
          :action="undo"
          :submit-label="t.undo"
          :disabled="search?.taking.busy ?? false"
          secondary
        >
          <TextField
            v-model="undoForm.values.reason"
            name="reason"
            :label="t.why"
            hide-label
            :placeholder="t.why"
            v-bind="CorrectHandInLimits.reason"
            required
          />
        </AppForm>
      </details>
    </EnvelopeSearch>
  </section>
</template>

<style scoped>
section {
  display: grid;
  gap: var(--gap-4);
  max-width: 44rem;
}
h3 {
  margin: 0;
  font-size: var(--size-l);
}
summary {
  margin-bottom: var(--gap-2);
  cursor: pointer;
}
.told {
  padding: var(--gap-3) var(--gap-4);
  border-radius: var(--round);
  background: var(--river-pale);
  color: var(--river-deep);
  font-weight: 600;
}
</style>
