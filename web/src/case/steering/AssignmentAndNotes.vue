<script setup lang="ts">
import { computed, ref } from 'vue'
import { useAction } from '../../api/action'
import { callerId } from '../../api/call'
import { api } from '../../api/client'
import { AddOrderNoteLimits, AssignOrderLimits } from '../../api/lengths'
import { useQuery, refreshAll } from '../../api/query'
import { url } from '../../api/routes'
import type { OrderView } from '../../api/types'
import AppForm from '../../forms/AppForm.vue'
import { useForm } from '../../forms/form'
import SelectField from '../../forms/SelectField.vue'
import TextField from '../../forms/TextField.vue'
import { formatDateTime } from '../../time/format'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import { isOpen, ownDepartment } from './marks'
import { t } from './words'

/** A department's internal section of an order: assignee, crew and notes. */
const props = defineProps<{ order: OrderView }>()

const colleagues = useQuery(() => '/department/colleagues').data
const notesQuery = useQuery(() => url('/department/orders/{order_id}/notes', props.order))
const people = computed(() => colleagues.value?.items ?? [])
const colleagueName = (id: string | null | undefined) =>
  people.value.find(colleague => colleague.account_id === id)?.name
const canAssign = computed(
  () =>
    isOpen(props.order) &&
    props.order.parts?.some(part => part.department === ownDepartment() && part.state === 'open'),
)

const { values: assignment } = useForm({
  draft: false,
  initial: () => ({ assignee: props.order.assignee ?? '', crew: props.order.crew ?? '' }),
})
const assigning = useAction({ concurrent: true })
const isSaved = ref(false)
let saveQueue: Promise<unknown> = Promise.resolve()

/** Save on every change. Requests are queued, so that the last change wins. */
function saveAssignment() {
  const body = { assignee: assignment.assignee || null, crew: assignment.crew.trim() }
  const send = () => api.post(url('/department/orders/{order_id}/assignment', props.order), body)
  isSaved.value = false
  return assigning.run(async () => {
    saveQueue = saveQueue.then(send, send)
    await saveQueue
    isSaved.value = true
    refreshAll()
  })
}

const noteForm = useForm({ draft: `note ${props.order.order_id}`, initial: { text: '' } })

async function addNote() {
  await noteForm.post(url('/department/orders/{order_id}/notes', props.order), { text: noteForm.values.text.trim() })
  void notesQuery.refresh()
}
</script>

<template>
  <section v-if="notesQuery.data.value && colleagues" class="own unprinted" :aria-label="t.inside">
    <h2>{{ t.inside }}</h2>
    <div v-if="canAssign" class="pair">
      <SelectField
        id="assignee"
        v-model="assignment.assignee"
        :label="t.assignee"
        :hint="people.length === 1 ? t.noColleague : ''"
        @change="saveAssignment"
      >
        <option value="">{{ t.nobody }}</option>
        <option v-if="assignment.assignee && !colleagueName(assignment.assignee)" :value="assignment.assignee" disabled>
          {{ t.left }}
        </option>
        <option v-for="{ account_id: id, name } in people" :key="id" :value="id">
          {{ id === callerId() ? t.me(name) : name }}
        </option>
      </SelectField>
      <TextField
        id="crew"
        v-model="assignment.crew"
        :label="t.crew"
        list="crews"
        v-bind="AssignOrderLimits.crew"
        @change="saveAssignment"
      >
        <datalist id="crews">
          <option v-for="crew in notesQuery.data.value.crews" :key="crew" :value="crew" />
        </datalist>
      </TextField>
    </div>
    <p v-else-if="order.assignee || order.crew">
      {{ t.assignee }} {{ order.assignee && (colleagueName(order.assignee) ?? t.left) }} {{ order.crew }}
    </p>
    <ErrorMessage v-if="assigning.error" :error="assigning.error" />
    <p v-else-if="isSaved" class="soft" role="status">{{ t.assigned }}</p>
    <div v-for="note in notesQuery.data.value.items" :key="note.note_id" class="note">
      <p class="soft">{{ colleagueName(note.by) ?? t.left }} · {{ formatDateTime(note.at) }}</p>
      <p>{{ note.text }}</p>
    </div>
    <AppForm :form="noteForm" :action="addNote" :submit-label="t.addNote" secondary>
      <TextField
        id="order-note"
        v-model="noteForm.values.text"
        name="text"
        :label="t.newNote"
        rows="2"
        v-bind="AddOrderNoteLimits.text"
        required
      />
    </AppForm>
  </section>
</template>

<style scoped>
.own,
.pair {
  display: grid;
  gap: var(--gap-2);
}
.pair {
  align-items: start;
  grid-template-columns: repeat(auto-fit, minmax(min(10rem, 100%), 1fr));
}
.note {
  padding-top: var(--gap-2);
  border-top: 1px solid var(--line);
  white-space: pre-wrap;
  overflow-wrap: anywhere;
}
</style>
