<script setup lang="ts">
import { computed, inject, nextTick, onMounted, ref, useId } from 'vue'
import { useAction } from '../api/action'
import { refreshAll } from '../api/answers'
import { call, signedOut, type Faults, isFinal } from '../api/call'
import { isOffline } from '../api/network'
import type { WorkItem } from '../api/types'
import { draft } from '../forms/legacyDraft'
import { uuid } from '../lib/uuid'
import { filesInProgress } from '../media/progress'
import { upload } from '../outbox/delivery'
import { hasRole } from '../session/session'
import ErrorMessage from '../ui/ErrorMessage.vue'
import { IS_DISPUTED } from './disputed'
import {
  addressOf,
  bodyOf,
  emptyAnswer,
  faultsOf,
  fieldOf,
  formOf,
  keepsDepartments,
  lackOfWork,
  neededIn,
  type Answers,
  type View,
} from './form'
import LeadChange from './LeadChange.vue'
import { telltales } from './redaction'
import StepField from './StepField.vue'
import { t } from './words'

/**
 * The form of one step that a case, an order or a vote offers in its `actions`. What is typed stays until the step is taken.
 * One that is always there has its heading on the page, and nothing to go back to.
 */
const props = defineProps<{ view: View; step: string; isFixed?: boolean }>()
const emit = defineEmits<{ done: [receipt: unknown]; cancel: [] }>()

/** What was sent without an answer: it is sent again as it was, so that it is carried out once. */
interface PendingRequest {
  answers: string
  key: string
  version: number | undefined
  body: Record<string, unknown>
}

const id = useId()
const described = formOf(props.step)!
const { fixed = {} } = props.view
const isAnswered = keepsDepartments(props.step, props.view)
const isFromDesk = props.step.endsWith('_check') && !hasRole('grid_worker')
// A file is chosen on the page, beside its picture.
const unasked = [
  ...Object.keys(fixed),
  'media',
  ...(isFromDesk ? ['point', 'afar_reason'] : []),
  ...(isAnswered ? ['lead', 'co_handlers'] : []),
]
const outcome = computed(() => (isAnswered ? t.departmentsStay : t.outcomes[props.step]))
const form = {
  ...described,
  fixed: { ...described.fixed, ...fixed },
  fields: described.fields.filter(({ name }) => !unasked.includes(name)),
}
const isDisputed = inject(IS_DISPUTED, ref(false))
const isPass = props.step === 'pass_check'
/** The object that the page is about is not asked for again. Its other fields are: a step can change them. */
const visibleFields = computed(() =>
  form.fields.filter(({ name }) =>
    isPass && name === 'reason' ? isDisputed.value || isFromDesk : !(name.endsWith('_id') && name in props.view),
  ),
)
const filesIn = form.fields.filter(({ kind }) => kind === 'files').map(({ name }) => name)
const formDraft = draft<Answers>(
  `step ${props.step} ${props.view.order_id ?? props.view.case_id ?? props.view.item_id ?? props.view.meeting_id ?? props.view.objection_id ?? props.view.opinion_id ?? props.view.point_id ?? props.view.assembly_id ?? props.view.vote_id ?? props.view.hearing_id ?? props.view.topic_id ?? ''}`,
  Object.fromEntries(
    form.fields
      .filter(({ kind }) => kind !== 'files')
      .map(field => [field.name, props.view.given?.[field.name] ?? emptyAnswer(field)]),
  ),
  filesIn,
)
const { fields: answers, shots } = formDraft

const whole = ref<HTMLFormElement>()
const faults = ref<Faults>({})
const sending = useAction()
/** Set once the system asks whether something unusual is meant; null before. */
const confirmed = ref<boolean | null>(null)
let pending: PendingRequest | null = null

const needs = computed(() => [
  ...(props.view.actions?.find(({ step }) => step === props.step)?.needs ?? []),
  ...(isPass && isDisputed.value ? ['reason'] : []),
])
const needed = computed(() => new Set(neededIn(form, needs.value).map(([first]) => first)))

const CONTROLS = ['input', 'textarea', 'button', 'select']
const focusFirst = (within = ''): void =>
  whole.value?.querySelector<HTMLElement>(CONTROLS.map(control => `${within} ${control}`).join())?.focus()
onMounted(() => props.isFixed || focusFirst())

/** Escape also closes a list that is open over the form, and ends a word of an input method. */
function leave(event: KeyboardEvent) {
  if (!event.isComposing && !(event.target as Element).closest('dialog')) emit('cancel')
}

let warnedOf = ''

/** Warn once of each wording that may give a confidential reporter away. */
function checkRedaction() {
  const found = telltales(answers.value.text as string, props.view)
  if (found.length && found.join() !== warnedOf) faults.value.text = t.telltale(found)
  warnedOf = found.join()
}

async function submit() {
  sending.error = ''
  const filled = filesIn.filter(name => shots.value[name]!.length)
  faults.value = faultsOf(form, needs.value, answers.value, filled, t)
  for (const { name, kind } of form.fields) {
    const lack = kind === 'work' && lackOfWork(answers.value[name] as WorkItem[])
    if (lack) faults.value[name] = t.workLacks(...lack)
  }
  if (props.step === 'redact') checkRedaction()
  if (Object.keys(faults.value).length) return showFaults()
  await sending.run(async () => {
    pending = await prepare()
    const { version, body } = pending
    const receipt = await call(addressOf(form, props.view, answers.value), {
      key: pending.key,
      ...(version && { headers: { 'If-Match': `"v${version}"` } }),
      body,
    })
    formDraft.clear()
    emit('done', receipt)
  }, refused)
}

async function prepare(): Promise<PendingRequest> {
  const same = JSON.stringify([
    answers.value,
    confirmed.value,
    ...Object.values(shots.value)
      .flat()
      .map(shot => shot.key),
  ])
  if (pending?.answers === same) return pending
  const sent: Record<string, string[]> = {}
  for (const name of filesIn) {
    sent[name] = []
    for (const shot of shots.value[name]!) sent[name].push(await upload(shot, shot.bytes))
  }
  // If the first one has arrived after all, its version is refused now.
  return {
    answers: same,
    key: pending ? uuid() : formDraft.key(),
    version: pending?.version ?? props.view.version,
    body: { ...bodyOf(form, answers.value, sent), ...(confirmed.value && { confirmed: true }) },
  }
}

function refused(error: unknown) {
  if (!isFinal(error)) {
    sending.error = signedOut.value ? '' : isOffline.value ? t.needsNetwork : pending ? t.notSure : sending.error
    return
  }
  pending = null
  formDraft.renewKey()
  if (error.code === 'stale_version') {
    refreshAll()
    sending.error = t.hasChanged
  }
  if (error.code === 'please_confirm') confirmed.value = false
  const about = fieldOf(form, error)
  if (about) {
    faults.value = { [about]: sending.error }
    sending.error = ''
  }
  showFaults()
}

const showFaults = () => void nextTick(() => focusFirst('.faulty'))
</script>

<template>
  <form ref="whole" class="asked" novalidate @submit.prevent="submit" @keydown.esc="leave">
    <template v-if="!isFixed">
      <h3>{{ t.steps[step] }}</h3>
      <p v-if="outcome" class="soft">{{ outcome }}</p>
    </template>
    <p v-if="isOffline && !sending.error" role="status"><strong>{{ t.needsNetwork }}</strong></p>
    <StepField
      v-for="field in visibleFields"
      :id="`${id}${field.name}`"
      :key="field.name"
      v-model="answers[field.name]!"
      v-model:files="shots[field.name]!"
      :data-field="field.name"
      :class="{ faulty: faults[field.name] }"
      :step="step"
      :field="field"
      :view="view"
      :needed="needed.has(field.name)"
      :readonly="sending.busy"
      :fault="faults[field.name]"
    />
    <LeadChange v-if="step === 'correct_category' && !isAnswered && view.lead" :of="view.case_id!" :lead="view.lead" :answers="answers" @keep="answers.lead = $event" />
    <label v-if="confirmed !== null" class="confirm"><input v-model="confirmed" type="checkbox"> {{ t.meant }}</label>
    <ErrorMessage :error="sending.error" />
    <div class="ends">
      <button class="button main" :disabled="sending.busy || filesInProgress > 0">{{ sending.busy ? t.sending : t.steps[step] }}</button>
      <button v-if="!isFixed" type="button" class="button plain" @click="emit('cancel')">{{ t.close }}</button>
    </div>
  </form>
</template>

<style scoped>
.asked {
  display: grid;
  gap: var(--gap-4);
}
h3 {
  margin: 0;
  font-size: var(--size-l);
}
.ends {
  display: flex;
  gap: var(--gap-2);
}
</style>
