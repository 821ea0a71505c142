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
import { formatTime, formatDate } from '../time/format'
import { t } from './words'

/** 内部备注: internal notes on a case. Choosing a colleague hands the case over. */
const props = defineProps<{ caseId: string }>()

const notesQuery = useQuery(() => url('/cases/{case_id}/notes', { case_id: props.caseId }))
const colleagues = useQuery(() => url('/cases/{case_id}/colleagues', { case_id: props.caseId })).data
const form = useForm({ draft: `note ${props.caseId}`, initial: { text: '', to: [] as string[] } })
const { values } = form

const notes = computed(() => notesQuery.data.value?.items ?? [])
const colleagueItems = computed(() =>
  (colleagues.value?.items ?? []).map(colleague => ({
    key: colleague.account_id,
    name: colleague.name,
    hint: colleague.roles.map(role => t.roles[role] ?? role).join(' '),
  })),
)

async function addNote() {
  const [to] = values.to
  await form.post(url('/cases/{case_id}/notes', { case_id: props.caseId }), {
    text: values.text.trim(),
    ...(to && { to }),
  })
  void notesQuery.refresh()
}
</script>

<template>
  <section v-if="notesQuery.data.value" class="notes unprinted">
    <h2>{{ t.notes }}</h2>
    <p class="soft">{{ t.notesHow }}</p>
    <ul>
      <li v-for="note in notes" :key="note.note_id">
        <p class="soft">
          {{ note.by_name ?? t.left }} · {{ formatDate(note.at) }} {{ formatTime(note.at) }}
          <strong v-if="note.to">{{ t.handedTo(note.to_name ?? t.left) }}</strong>
        </p>
        <p class="user-text">{{ note.text }}</p>
      </li>
    </ul>
    <AppForm :form="form" :action="addNote">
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
        <PickField id="to" v-model="values.to" :items="colleagueItems" :label="t.handTo" />
        <button class="button submit" :disabled="disabled">{{ values.to.length ? t.handOver : t.addNote }}</button>
      </template>
    </AppForm>
  </section>
</template>

<style scoped>
.notes {
  display: grid;
  gap: var(--gap-2);
}
form {
  margin-top: var(--gap-2);
}
.submit {
  margin-left: auto;
}
li {
  padding: var(--gap-3) 0;
  border-top: 1px solid var(--line);
}
li strong {
  margin-left: var(--gap-3);
  color: var(--lantern);
}
</style>
