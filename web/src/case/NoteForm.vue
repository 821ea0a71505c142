<script setup lang="ts">
import { computed } from 'vue'
import { AddNoteLimits } from '../api/lengths'
import { useQuery } from '../api/query'
import { url } from '../api/routes'
import AppForm from '../forms/AppForm.vue'
import { useForm } from '../forms/form'
import TextField from '../forms/TextField.vue'
import PickField from '../steps/PickField.vue'
import SavedRepliesButton from '../steps/SavedRepliesButton.vue'
import { words } from '../words/words'
import { t } from './words'

/** Writes an internal note, which keeps its draft. Choosing a colleague hands the case over. */
const props = defineProps<{ caseId: string; onCancel?: (() => void) | undefined }>()
const emit = defineEmits<{ done: [] }>()

const colleagues = useQuery(() => url('/cases/{case_id}/colleagues', { case_id: props.caseId })).data
const form = useForm({ draft: `note ${props.caseId}`, initial: { text: '', to: [] as string[] } })
const { values } = form

const colleagueItems = computed(() =>
  (colleagues.value?.items ?? []).map(colleague => ({
    key: colleague.account_id,
    name: colleague.name,
    hint: colleague.roles.map(role => words.roles[role] ?? role).join(' '),
  })),
)
/** Find colleagues by role. Staff who hand a case to another office seldom know a name there. */
const findByRole = (typed: string): string[] =>
  colleagueItems.value.filter(({ hint }) => hint.toLowerCase().includes(typed)).map(({ key }) => key)

async function addNote() {
  const [to] = values.to
  await form.post(url('/cases/{case_id}/notes', { case_id: props.caseId }), {
    text: values.text.trim(),
    ...(to && { to }),
  })
  emit('done')
}
</script>

<template>
  <AppForm v-bind="{ onCancel }" :form="form" :action="addNote">
    <TextField
      id="note"
      v-model="values.text"
      name="text"
      :label="t.newNote"
      rows="2"
      v-bind="AddNoteLimits.text"
      required
    />
    <template #buttons="{ disabled }">
      <SavedRepliesButton v-model="values.text" />
      <label for="to">{{ t.handTo }}</label>
      <PickField id="to" v-model="values.to" :items="colleagueItems" :label="t.handTo" :likely="findByRole" />
      <button class="button submit" :class="{ main: onCancel }" :disabled="disabled">
        {{ values.to.length ? t.handOver : t.addNote }}
      </button>
    </template>
  </AppForm>
</template>

<style scoped>
.submit {
  margin-left: auto;
}
</style>
