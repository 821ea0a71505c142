<script setup lang="ts">
import { computed } from 'vue'
import { useAction } from '../api/action'
import { read } from '../api/answers'
import { api } from '../api/client'
import { AddNoteLimits } from '../api/lengths'
import { url } from '../api/routes'
import { draft } from '../forms/legacyDraft'
import PickField from '../steps/PickField.vue'
import Replies from '../steps/Replies.vue'
import { formatTime, formatDate } from '../time/format'
import { t } from './words'

/** 内部备注: what the staff of a case write for each other. With a colleague's name, the case is handed over. */
const props = defineProps<{ of: string }>()

const notes = read(() => url('/cases/{case_id}/notes', { case_id: props.of }))
const colleagues = read(() => url('/cases/{case_id}/colleagues', { case_id: props.of })).answer
const form = draft(`note ${props.of}`, { text: '', to: [] as string[] }, [])
const note = form.fields
const sending = useAction()

const items = computed(() => notes.answer.value?.items ?? [])
const people = computed(() =>
  (colleagues.value?.items ?? []).map(each => ({
    key: each.account_id,
    name: each.name,
    hint: each.roles.map(role => t.roles[role] ?? role).join(' '),
  })),
)

async function add() {
  const text = note.value.text.trim()
  if (!text) return void (sending.error = t.writeFirst)
  await sending.run(async () => {
    await api.post(
      url('/cases/{case_id}/notes', { case_id: props.of }),
      { text, ...(note.value.to[0] && { to: note.value.to[0] }) },
      { key: form.key() },
    )
    form.clear()
    await notes.refresh()
  })
}
</script>

<template>
  <section v-if="notes.answer.value" class="notes">
    <h2>{{ t.notes }}</h2>
    <p class="soft">{{ t.notesHow }}</p>
    <ul>
      <li v-for="each in items" :key="each.note_id">
        <p class="soft">{{ each.by_name ?? t.left }} · {{ formatDate(each.at) }} {{ formatTime(each.at) }}<strong v-if="each.to">{{ t.handedTo(each.to_name ?? t.left) }}</strong></p>
        <p class="text">{{ each.text }}</p>
      </li>
    </ul>
    <form novalidate @submit.prevent="add">
      <div class="field">
        <label for="note">{{ t.newNote }}</label>
        <textarea id="note" v-model="note.text" class="input" :readonly="sending.busy" rows="2" v-bind="AddNoteLimits.text" :aria-invalid="!!sending.error" aria-describedby="note-fault" />
      </div>
      <p id="note-fault" class="fault" role="alert">{{ sending.error }}</p>
      <div class="ends">
        <Replies v-model="note.text" />
        <label for="to">{{ t.handTo }}</label>
        <PickField id="to" v-model="note.to" :items="people" :label="t.handTo" />
        <button class="button" :disabled="sending.busy">{{ note.to.length ? t.handOver : t.addNote }}</button>
      </div>
    </form>
  </section>
</template>

<style scoped>
.notes,
form {
  display: grid;
  gap: var(--gap-2);
}
form {
  margin-top: var(--gap-2);
}
.input {
  min-height: 4rem;
}
.fault:empty {
  display: none;
}
.ends {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: var(--gap-3);
}
.ends > .button {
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
.text {
  white-space: pre-wrap;
  overflow-wrap: anywhere;
}
@media print {
  .notes {
    display: none;
  }
}
</style>
