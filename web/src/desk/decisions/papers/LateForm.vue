<script setup lang="ts">
import { ref, watch } from 'vue'
import { Problem } from '../../../api/call'
import { RegisterLatePapersLimits } from '../../../api/lengths'
import { url } from '../../../api/routes'
import type { VoteView } from '../../../api/types'
import type { RollRow } from '../../../decisions/roll/rollSearch'
import AppForm from '../../../forms/AppForm.vue'
import { useForm } from '../../../forms/form'
import TextField from '../../../forms/TextField.vue'
import { entryLabel, type Envelope } from './envelopes'
import EnvelopeSearch from './EnvelopeSearch.vue'
import { t } from './words'

/** Lists envelopes that were cast in time and came back after the close, and registers them with one reason. */
const props = defineProps<{ vote: VoteView }>()
const emit = defineEmits<{ registered: [] }>()
const form = useForm({
  draft: `late-papers ${props.vote.vote_id}`,
  tabOnly: true,
  initial: { envelopes: [] as Envelope[], reason: '' },
})
const { values } = form
const isOpen = ref(false)
// A restored draft must not stay folded away.
watch(
  () => values.envelopes.length,
  length => (isOpen.value ||= length > 0),
)

function add(entry: RollRow) {
  const name = entryLabel(entry)
  if (values.envelopes.some(({ id }) => id === entry.id)) throw new Error(t.listedAlready(name))
  values.envelopes = [...values.envelopes, { id: entry.id, name }]
}

function remove(id: string) {
  values.envelopes = values.envelopes.filter(each => each.id !== id)
}

async function register() {
  const body = { entitlement_ids: values.envelopes.map(({ id }) => id), reason: values.reason }
  try {
    await form.post(url('/votes/{vote_id}/late-papers', props.vote), body)
  } catch (error) {
    const id = error instanceof Problem && error.code === 'participated' && error.faults.entitlement_id
    const refused = values.envelopes.find(each => each.id === id)
    throw refused ? new Error(t.lateHasVoted(refused.name)) : error
  }
  isOpen.value = false
  emit('registered')
}
</script>

<template>
  <details :open="isOpen" @toggle="isOpen = ($event.target as HTMLDetailsElement).open">
    <summary>{{ t.registerLate }}</summary>
    <div class="late">
      <p class="soft">{{ t.lateHow }}</p>
      <EnvelopeSearch :vote="vote" :take-label="t.addToList" :take="add" />
      <ol v-if="values.envelopes.length" :aria-label="t.lateList">
        <li v-for="{ id, name } in values.envelopes" :key="id">
          <span>{{ name }}</span>
          <button type="button" class="button plain" :aria-label="`${t.remove} ${name}`" @click="remove(id)">
            {{ t.remove }}
          </button>
        </li>
      </ol>
      <AppForm
        v-if="values.envelopes.length"
        :form="form"
        :action="register"
        :submit-label="t.sendLate(values.envelopes.length)"
        secondary
      >
        <TextField
          v-model="values.reason"
          name="reason"
          :label="t.whyLate"
          v-bind="RegisterLatePapersLimits.reason"
          required
        />
      </AppForm>
    </div>
  </details>
</template>

<style scoped>
summary {
  color: var(--river);
  cursor: pointer;
}
.late {
  display: grid;
  gap: var(--gap-4);
  max-width: 44rem;
  margin-top: var(--gap-3);
}
ol li {
  display: flex;
  align-items: center;
  justify-content: space-between;
  border-top: 1px solid var(--line);
}
</style>
