<script setup lang="ts">
import { useForm } from '../../forms/form'
import SelectField from '../../forms/SelectField.vue'
import TextField from '../../forms/TextField.vue'
import AppForm from '../../forms/AppForm.vue'
import { computed, ref } from 'vue'
import { useAction } from '../../api/action'
import { read, refreshAll } from '../../api/answers'
import { callerId } from '../../api/call'
import { api } from '../../api/client'
import { AddOrderNoteLimits, AssignOrderLimits } from '../../api/lengths'
import { url } from '../../api/routes'
import type { OrderView } from '../../api/types'
import { formatDateTime } from '../../time/format'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import { isOpen, ownDepartment } from './marks'
import { t } from './words'

/** What stays inside a department: who does an order, and its notes on the case. */
const props = defineProps<{ order: OrderView }>()

const colleagues = read(() => '/department/colleagues').answer
const notes = read(() => url('/department/orders/{order_id}/notes', props.order))
const people = computed(() => colleagues.value?.items ?? [])
const nameOf = (id: string | null | undefined) => people.value.find(each => each.account_id === id)?.name
const canAssign = computed(
  () =>
    isOpen(props.order) &&
    props.order.parts?.some(each => each.department === ownDepartment() && each.state === 'open'),
)

const { values: assignment } = useForm({
  draft: false,
  initial: () => ({ assignee: props.order.assignee ?? '', crew: props.order.crew ?? '' }),
})
const assigning = useAction({ concurrent: true })
const isSaved = ref(false)
let turn: Promise<unknown> = Promise.resolve()

/** Each change is sent at once, and after the one before it, so that the last one holds. */
function assign() {
  const body = { assignee: assignment.assignee || null, crew: assignment.crew.trim() }
  const send = () => api.post(url('/department/orders/{order_id}/assignment', props.order), body)
  isSaved.value = false
  return assigning.run(async () => {
    turn = turn.then(send, send)
    await turn
    isSaved.value = true
    refreshAll()
  })
}

const noteForm = useForm({ draft: `note ${props.order.order_id}`, initial: { text: '' } })

async function addNote() {
  await noteForm.post(url('/department/orders/{order_id}/notes', props.order), { text: noteForm.values.text.trim() })
  void notes.refresh()
}
</script>

<template>
  <section v-if="notes.answer.value && colleagues" class="own unprinted" :aria-label="t.inside">
    <h2>{{ t.inside }}</h2>
    <p class="soft">{{ t.insideHow }}</p>
    <div v-if="canAssign" class="pair">
      <SelectField id="assignee" v-model="assignment.assignee" :label="t.assignee" :hint="people.length === 1 ? t.noColleague : ''" @change="assign">
        <option value="">{{ t.nobody }}</option>
        <option v-if="assignment.assignee && !nameOf(assignment.assignee)" :value="assignment.assignee" disabled>{{ t.left }}</option>
        <option v-for="{ account_id: id, name } in people" :key="id" :value="id">{{ id === callerId() ? t.me(name) : name }}</option>
      </SelectField>
      <TextField id="crew" v-model="assignment.crew" :label="t.crew" list="crews" v-bind="AssignOrderLimits.crew" @change="assign">
        <datalist id="crews"><option v-for="crew in notes.answer.value.crews" :key="crew" :value="crew" /></datalist>
      </TextField>
    </div>
    <p v-else-if="order.assignee || order.crew">{{ t.assignee }} {{ order.assignee && (nameOf(order.assignee) ?? t.left) }} {{ order.crew }}</p>
    <ErrorMessage v-if="assigning.error" :error="assigning.error" />
    <p v-else-if="isSaved" class="soft" role="status">{{ t.assigned }}</p>
    <div v-for="each in notes.answer.value.items" :key="each.note_id" class="note">
      <p class="soft">{{ nameOf(each.by) ?? t.left }} · {{ formatDateTime(each.at) }}</p>
      <p>{{ each.text }}</p>
    </div>
    <AppForm :form="noteForm" :action="addNote" :submit-label="t.addNote" secondary>
      <TextField id="order-note" v-model="noteForm.values.text" name="text" :label="t.newNote" rows="2" v-bind="AddOrderNoteLimits.text" required />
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
