<script setup lang="ts">
import { computed, ref } from 'vue'
import { useAction } from '../../api/action'
import { read } from '../../api/answers'
import { api } from '../../api/client'
import { SuperviseOrderLimits } from '../../api/lengths'
import { url } from '../../api/routes'
import { allows } from '../../api/steps'
import type { CaseView, OrderView } from '../../api/types'
import { draft } from '../../forms/legacyDraft'
import { hasRole } from '../../session/session'
import { telltales } from '../../steps/redaction'
import { t as ofForms } from '../../steps/words'
import { toLocalMinute } from '../../time/calendar'
import KeyCap from '../../ui/KeyCap.vue'
import { useKeys } from '../../ui/keys'
import type { Names } from '../names'
import DutyPhone from './DutyPhone.vue'
import { isOpen, unitOf } from './marks'
import { t } from './words'

/** What a dispatcher or an inspector does about a case and its latest order: ring, urge, supervise. */
const props = defineProps<{ view: CaseView; order: OrderView | undefined; names: Names }>()
const emit = defineEmits<{ done: [] }>()

const atWork = computed(() => (props.order?.parts ?? []).filter(each => isOpen(props.order!) && each.state === 'open'))
const canUrge = computed(() => allows(props.view, 'urge'))
const isOver = computed(() => ['closed', 'archived', 'merged', 'refused', 'cancelled'].includes(props.view.state))
const ofCase = read(() => url('/cases/{case_id}/supervision', { case_id: props.view.case_id }), {
  canWait: true,
}).answer
const supervision = computed(() => props.order?.supervision ?? ofCase.value?.items.find(each => each.at_centre))
const hasUrged = ref(false)
const form = draft(`supervision ${props.view.case_id}`, { text: '', due_on: '', isWriting: false }, [])
const fields = form.fields
const sending = useAction()

const send = (action: () => Promise<unknown>) => sending.run(() => action().then(() => emit('done')))
const urge = () =>
  canUrge.value &&
  send(() => api.post(url('/cases/{case_id}/urging', props.view), {}).then(() => (hasUrged.value = true)))
const end = () =>
  confirm(t.endSure) &&
  send(() =>
    api.post(
      props.order
        ? url('/orders/{order_id}/supervision/end', props.order)
        : url('/cases/{case_id}/supervision/end', props.view),
      {},
    ),
  )
useKeys([{ keys: ['u'], name: () => t.urge, does: () => void urge() }])

function write() {
  const given = supervision.value
  if (given && !fields.value.text) Object.assign(fields.value, { text: given.text, due_on: given.due_on })
  fields.value.isWriting = true
}

let warnedOf = ''

async function supervise() {
  const body = { text: fields.value.text.trim(), due_on: fields.value.due_on }
  if (!body.text || !body.due_on) return void (sending.error = body.text ? t.needsDate : t.needsInstruction)
  // The departments read the instruction.
  const found = props.view.confidential ? telltales(body.text, props.view) : []
  const isNew = found.length && found.join() !== warnedOf
  warnedOf = found.join()
  if (isNew) return void (sending.error = ofForms.telltale(found))
  await send(async () => {
    if (props.order) await api.post(url('/orders/{order_id}/supervision', props.order), body)
    else await api.post(url('/cases/{case_id}/supervision', props.view), body)
    form.clear()
  })
}
</script>

<template>
  <div v-if="!isOver || supervision" class="steer unprinted">
    <DutyPhone v-for="each in atWork" :key="each.department" :unit="unitOf(each.department, order!.community)" :name="names.department(each.department, order!.offered_at)" :editable="hasRole('dispatcher')" />
    <form v-if="fields.isWriting" novalidate @submit.prevent="supervise">
      <div class="field">
        <label for="instruction">{{ t.instruction }}</label>
        <textarea id="instruction" v-model="fields.text" class="input" :readonly="sending.busy" rows="3" v-bind="SuperviseOrderLimits.text" />
      </div>
      <div class="field">
        <label for="supervised-until">{{ t.dueOn }}</label>
        <input id="supervised-until" v-model="fields.due_on" class="input" type="date" :min="toLocalMinute().slice(0, 10)">
      </div>
      <div class="wrap">
        <button class="button main" :disabled="sending.busy">{{ supervision ? t.save : t.start }}</button>
        <button type="button" class="button plain" @click="fields.isWriting = false">{{ t.cancel }}</button>
      </div>
    </form>
    <div v-else class="wrap">
      <button v-if="canUrge" type="button" class="button" :disabled="sending.busy" @click="urge">{{ t.urge }} <KeyCap of="u" /></button>
      <button v-if="!isOver" type="button" class="button" @click="write">{{ supervision ? t.change : t.supervise }}</button>
      <button v-if="supervision" type="button" class="button" :disabled="sending.busy" @click="end">{{ t.end }}</button>
    </div>
    <p v-if="sending.error" class="fault" role="alert">{{ sending.error }}</p>
    <p v-else-if="hasUrged" class="soft" role="status">{{ atWork.length ? t.urgedNow : t.urgedCentre }}</p>
  </div>
</template>

<style scoped>
.steer,
form {
  display: grid;
  gap: var(--gap-2);
}
</style>
