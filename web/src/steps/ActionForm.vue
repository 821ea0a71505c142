<script setup lang="ts">
import { computed, defineAsyncComponent, inject, onMounted, ref } from 'vue'
import { errorMessage } from '../api/action'
import { isFinalRefusal } from '../api/call'
import type { RequestOptions } from '../api/client'
import { isOffline } from '../api/network'
import type { WorkItem } from '../api/types'
import { stepWordsOf } from '../district/procedures/steps/words'
import AppForm from '../forms/AppForm.vue'
import CheckboxField from '../forms/CheckboxField.vue'
import { FieldErrors, useForm } from '../forms/form'
import { vInFront } from '../forms/inFront'
import { t as formWords } from '../forms/words'
import { t as voiceWords } from '../media/voice/words'
import { upload } from '../outbox/delivery'
import { hasDesk } from '../router/router'
import { hasRole } from '../session/session'
import { IS_DISPUTED } from './disputed'
import LeadChange from './LeadChange.vue'
import { isCompletion, stepLabel } from './offered'
import { usePrivacyWarning } from './privacyWarning'
import {
  buildPath,
  buildBody,
  stepDraftName,
  defaultValue,
  validateFields,
  findErrorField,
  findFormSchema,
  keepsDepartments,
  findIncompleteTask,
  requiredGroups,
  turnsWritten,
  type StepValues,
  type StepSubject,
} from './schema'
import StepField from './StepField.vue'
import { t } from './words'

/** The form for one step in the `actions` of a case, an order or a decision. Its fields come from `forms.json`. */
const props = defineProps<{
  view: StepSubject
  step: string
  /** The form is always open, so it has no heading or close button. */
  isFixed?: boolean
}>()
const emit = defineEmits<{ done: [receipt: unknown]; cancel: [] }>()

const FailedBuildings = defineAsyncComponent(() => import('../incident/FailedBuildings.vue'))
const Recorder = defineAsyncComponent(() => import('../media/voice/Recorder.vue'))

const departmentsStay = keepsDepartments(props.step, props.view)
/** A case's result is being checked from a desk, not on site by a grid worker. */
const isDeskCheck = props.step.endsWith('_check') && !hasRole('grid_worker')
const isPassCheck = props.step === 'pass_check'
/** A resident may record an addition or an answer. The recordings are sent in the step's `evidence`. */
const maySpeak = ['add_text', 'answer_question'].includes(props.step) && hasRole('resident')
const isDisputed = inject(IS_DISPUTED, ref(false))
const own = computed(() => stepWordsOf(props.view))
const title = computed(() => stepLabel(props.view, props.step))
/** The answer that this one replaces. */
const draft = isCompletion(props.step) ? props.view.draft : undefined
const outcome = computed(() => {
  if (props.view.needs_approval && isCompletion(props.step)) return t.awaitsApproval
  return departmentsStay ? t.departmentsStay : (own.value?.outcomes[props.step] ?? t.outcomes[props.step])
})
const given: StepValues = { ...(draft && { text: draft.text }), ...props.view.given }
/** In a procedure with its own words, a rating is about the service, so nobody is asked whether it is solved. */
const ratesService = !!own.value && ['record_satisfied', 'correct_rating'].includes(props.step)
const fixed = {
  ...(ratesService && { resolved: true }),
  ...(props.step === 'change_handling' && { written: turnsWritten(props.view) }),
  ...props.view.fixed,
}

/** An incident has no reporter to contact; its households get a message when it ends. */
const skipsContact =
  ['complete', 'complete_part'].includes(props.step) &&
  !!props.view.case &&
  props.view.case.incident_id === props.view.case_id
const asksBuildings = props.step === 'fail_check' && props.view.incident_id === props.view.case_id
const omittedFields = [
  ...(skipsContact ? ['contact.channel', 'contact.at', 'contact.note'] : []),
  ...Object.keys(fixed),
  // The user has already picked the file on the page.
  'media',
  ...(isDeskCheck ? ['point', 'afar_reason'] : []),
  ...(departmentsStay ? ['lead', 'co_handlers'] : []),
]
const fullSchema = findFormSchema(props.step)!
const schema = {
  ...fullSchema,
  fixed: { ...fullSchema.fixed, ...fixed },
  fields: fullSchema.fields.filter(({ name }) => !omittedFields.includes(name)),
}
const fileFields = schema.fields.filter(({ kind }) => kind === 'files').map(({ name }) => name)
const valueFields = schema.fields.filter(({ kind }) => kind !== 'files')
const visibleFields = computed(() =>
  schema.fields.filter(({ name }) => {
    if (isPassCheck && name === 'reason') return isDisputed.value || isDeskCheck
    const isKnownId = name.endsWith('_id') && name in props.view
    return !isKnownId
  }),
)
/** What the step requires, such as `text` or `photo`. `requiredGroups` maps these to fields. */
const needs = computed(() => [
  ...(props.view.actions?.find(({ step }) => step === props.step)?.needs ?? []),
  ...(isPassCheck && isDisputed.value ? ['reason'] : []),
])
const requiredFields = computed(() => requiredGroups(schema, needs.value).map(([preferred]) => preferred))

const form = useForm<StepValues, string>({
  draft: stepDraftName(props.step, props.view),
  initial: Object.fromEntries(valueFields.map(field => [field.name, given[field.name] ?? defaultValue(field)])),
  files: maySpeak ? [...fileFields, 'sounds'] : fileFields,
})
const { values, files } = form
const stillAffected = computed({
  get: () => (values.still_affected ?? []) as string[],
  set: codes => (values.still_affected = codes),
})
// Paths from `forms.json` cannot be type-checked.
const post = form.post as unknown as (path: string, body: object, options: RequestOptions) => Promise<unknown>
/** Null until the server asks the user to confirm an unusual value. */
const isConfirmed = ref<boolean | null>(null)
const checkPrivacy = usePrivacyWarning()

const formComponent = ref<{ $el: HTMLElement }>()
onMounted(() => {
  if (!props.isFixed) formComponent.value?.$el.querySelector<HTMLElement>('input, textarea, button, select')?.focus()
})

/** Cancel, unless Escape was meant for an open dialog or an input method. */
function onEscape(event: KeyboardEvent) {
  if (!event.isComposing && !(event.target as Element).closest('dialog')) emit('cancel')
}

const filesOf = (name: string) => [...files[name]!, ...(name === 'evidence' ? (files.sounds ?? []) : [])]
const valuesToSend = (): StepValues =>
  files.sounds?.length && !String(values.text).trim() ? { ...values, text: voiceWords.inRecording } : values

function validate() {
  const fieldsWithFiles = fileFields.filter(name => filesOf(name).length)
  const messages = { needed: formWords.needed, atLeast: formWords.atLeast, needsFile: t.needsFile }
  const errors = validateFields(schema, needs.value, valuesToSend(), fieldsWithFiles, messages)
  for (const { name, kind } of schema.fields) {
    const incomplete = kind === 'work' && findIncompleteTask(values[name] as WorkItem[])
    if (incomplete) errors[name] = t.workLacks(...incomplete)
  }
  const warning = props.step === 'redact' && checkPrivacy(values.text as string, props.view)
  if (warning) errors.text = warning
  if (Object.keys(errors).length) throw new FieldErrors(errors)
}

/** Media ids by file key, so that a retry does not upload the files again. */
const uploadedIds: Record<string, string> = {}

async function uploadFiles(): Promise<Record<string, string[]>> {
  for (const file of Object.values(files).flat()) uploadedIds[file.key] ??= await upload(file, file.bytes)
  return Object.fromEntries(fileFields.map(name => [name, filesOf(name).map(({ key }) => uploadedIds[key]!)]))
}

async function submit() {
  validate()
  try {
    const body = buildBody(schema, valuesToSend(), await uploadFiles(), form.submittedAt())
    if (skipsContact) body.contact = { channel: 'app', at: form.submittedAt() }
    if (stillAffected.value.length) body.still_affected = stillAffected.value
    if (isConfirmed.value) body.confirmed = true
    const receipt = await post(buildPath(schema, props.view, values), body, { version: props.view.version })
    form.reset()
    emit('done', receipt)
  } catch (error) {
    if (!isFinalRefusal(error)) throw error
    if (error.code === 'please_confirm') isConfirmed.value = false
    const field = findErrorField(schema, error)
    throw field ? new FieldErrors({ [field]: errorMessage(error) }) : error
  }
}
</script>

<template>
  <AppForm
    ref="formComponent"
    v-in-front="!isFixed"
    :form="form"
    :action="submit"
    :submit-label="form.busy ? t.sending : title"
    class="asked"
    @keydown.esc="onEscape"
  >
    <template v-if="!isFixed">
      <h3>{{ title }}</h3>
      <p v-if="outcome" class="soft">{{ outcome }}</p>
      <p v-if="draft?.evidence.length" class="soft">{{ t.keepsFiles }}</p>
    </template>
    <p v-if="isOffline && !form.error" role="status">
      <strong>{{ formWords.needsNetwork }}</strong>
    </p>
    <FailedBuildings v-if="asksBuildings" :id="view.case_id!" v-model="stillAffected" />
    <template v-for="field in visibleFields" :key="field.name">
      <StepField
        v-model="values[field.name]!"
        v-model:files="files[field.name]!"
        :step="step"
        :field="field"
        :view="view"
        :optional="!requiredFields.includes(field.name)"
      />
      <Recorder v-if="maySpeak && field.name === 'text'" v-model="files.sounds!" />
    </template>
    <LeadChange
      v-if="step === 'correct_category' && !departmentsStay && view.lead"
      :case-id="view.case_id!"
      :lead="view.lead"
      :answers="values"
      @keep="values.lead = $event"
    />
    <CheckboxField v-if="isConfirmed !== null" v-model="isConfirmed" :label="t.meant" />
    <template #buttons>
      <button v-if="!isFixed" type="button" class="button plain" @click="emit('cancel')">
        {{ hasDesk ? t.close : t.notNow }}
      </button>
    </template>
  </AppForm>
</template>

<style scoped>
h3 {
  margin: 0;
  font-size: var(--size-l);
}
</style>
