<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useAction } from '../../api/action'
import { read, refreshAll } from '../../api/answers'
import { callerId } from '../../api/call'
import { api } from '../../api/client'
import { AddOrderNoteLimits, AssignOrderLimits } from '../../api/lengths'
import { url } from '../../api/routes'
import type { OrderView } from '../../api/types'
import { draft } from '../../forms/legacyDraft'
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

const [assignee, crew] = [ref(''), ref('')]
watch(
  () => props.order.assignee,
  id => (assignee.value = id ?? ''),
  { immediate: true },
)
watch(
  () => props.order.crew,
  name => (crew.value = name ?? ''),
  { immediate: true },
)
const assigning = useAction({ concurrent: true })
const isSaved = ref(false)
let turn: Promise<unknown> = Promise.resolve()

/** Each change is sent at once, and after the one before it, so that the last one holds. */
function assign() {
  const body = { assignee: assignee.value || null, crew: crew.value }
  const send = () => api.post(url('/department/orders/{order_id}/assignment', props.order), body)
  isSaved.value = false
  return assigning.run(async () => {
    await (turn = turn.then(send, send))
    isSaved.value = true
    refreshAll()
  })
}

const form = draft(`note ${props.order.order_id}`, { text: '' }, [])
const fields = form.fields
const sending = useAction()

async function add() {
  const text = fields.value.text.trim()
  if (!text) return void (sending.error = t.writeFirst)
  await sending.run(async () => {
    await api.post(url('/department/orders/{order_id}/notes', props.order), { text })
    form.clear()
    await notes.refresh()
  })
}
</script>

<template>
  <section v-if="notes.answer.value && colleagues" class="own unprinted" :aria-label="t.inside">
    <h2>{{ t.inside }}</h2>
    <p class="soft">{{ t.insideHow }}</p>
    <div v-if="canAssign" class="pair">
      <div class="field">
        <label for="assignee">{{ t.assignee }}</label>
        <select id="assignee" v-model="assignee" class="input" @change="assign">
          <option value="">{{ t.nobody }}</option>
          <option v-if="assignee && !nameOf(assignee)" :value="assignee" disabled>{{ t.left }}</option>
          <option v-for="each in people" :key="each.account_id" :value="each.account_id">{{ each.account_id === callerId() ? t.me(each.name) : each.name }}</option>
        </select>
        <p v-if="people.length === 1" class="soft">{{ t.noColleague }}</p>
      </div>
      <div class="field">
        <label for="crew">{{ t.crew }}</label>
        <input id="crew" v-model.trim="crew" class="input" :readonly="sending.busy" list="crews" autocomplete="off" v-bind="AssignOrderLimits.crew" @change="assign">
        <datalist id="crews"><option v-for="each in notes.answer.value.crews" :key="each" :value="each" /></datalist>
      </div>
    </div>
    <p v-else-if="order.assignee || order.crew">{{ t.assignee }} {{ order.assignee && (nameOf(order.assignee) ?? t.left) }} {{ order.crew }}</p>
    <p v-if="assigning.error" class="fault" role="alert">{{ assigning.error }}</p>
    <p v-else-if="isSaved" class="soft" role="status">{{ t.assigned }}</p>
    <div v-for="each in notes.answer.value.items" :key="each.note_id" class="note">
      <p class="soft">{{ nameOf(each.by) ?? t.left }} · {{ formatDateTime(each.at) }}</p>
      <p>{{ each.text }}</p>
    </div>
    <div class="field">
      <label for="order-note">{{ t.newNote }}</label>
      <textarea id="order-note" v-model="fields.text" class="input" :readonly="sending.busy" rows="2" v-bind="AddOrderNoteLimits.text" />
    </div>
    <ErrorMessage :error="sending.error" />
    <button type="button" class="button" :disabled="sending.busy" @click="add">{{ t.addNote }}</button>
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
textarea.input {
  min-height: 4rem;
}
.button {
  justify-self: start;
}
</style>
