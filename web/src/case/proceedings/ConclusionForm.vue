<script setup lang="ts">
import { computed } from 'vue'
import { ConcludeCaseLimits } from '../../api/lengths'
import { url } from '../../api/routes'
import type { ProceedingView } from '../../api/types'
import AppForm from '../../forms/AppForm.vue'
import ChoiceField from '../../forms/ChoiceField.vue'
import { useForm } from '../../forms/form'
import FormField from '../../forms/FormField.vue'
import TextField from '../../forms/TextField.vue'
import { upload } from '../../outbox/delivery'
import FilePicker from '../../steps/FilePicker.vue'
import { localDay } from '../../time/calendar'
import AbsenceField from '../absence/AbsenceField.vue'
import ViolenceField from './ViolenceField.vue'
import { t, type Part } from './words'

/** 作出结论: the decision, agreement or written answer. It also completes the order. */
const props = defineProps<{
  view: ProceedingView
  part: Part
  /** True until the parties are recorded. An agreement cannot be recorded before that. */
  lacksParties?: boolean
}>()
const emit = defineEmits<{ done: []; cancel: [] }>()

const FOLLOW_UP_DAYS = 7
const { conclusion, mediation, waits_until } = props.view.proceeding
const form = useForm({
  draft: `conclusion ${props.view.case_id}`,
  initial: {
    finding: conclusion?.finding ?? null,
    text: props.view.conclusion_text ?? '',
    facts: props.view.facts || (props.view.broken_facts ?? ''),
    reference: conclusion?.reference ?? '',
    followUpOn: waits_until ?? localDay(FOLLOW_UP_DAYS),
    consented: null as boolean | null,
    absenceNoted: null as boolean | null,
    // Whoever recorded the parties has answered this once.
    violence: (mediation ? false : null) as boolean | null,
  },
  files: ['evidence'],
})
const { values, files } = form
const options = computed(() =>
  (props.view.findings ?? [])
    .filter(value => !(props.lacksParties && value.startsWith('agreed_')))
    .map(value => ({ value, label: t.findings[value] })),
)
const isAgreement = computed(() => !props.lacksParties && !!values.finding?.startsWith('agreed_'))
/** A written agreement states the facts (人民调解法 29). */
const needsFacts = computed(() => values.finding === 'agreed_in_writing')

async function conclude() {
  await form.post(url('/cases/{case_id}/conclusion', props.view), {
    finding: values.finding!,
    text: values.text,
    ...(props.part === 'mediation' && { facts: values.facts }),
    reference: values.reference,
    evidence: await Promise.all(files.evidence.map(file => upload(file, file.bytes))),
    follow_up_on: isAgreement.value ? values.followUpOn : null,
    consented: !!values.consented,
    ...(values.absenceNoted && { absence_noted: true }),
    violence: !!values.violence,
  })
  emit('done')
}
</script>

<template>
  <AppForm :form="form" :action="conclude" :submit-label="t.saveConclusion" @cancel="emit('cancel')">
    <p v-if="lacksParties" class="soft">{{ t.partiesFirst }}</p>
    <ChoiceField v-model="values.finding" name="finding" :label="t.finding" :options="options" required />
    <AbsenceField v-model="values.absenceNoted" :finding="values.finding" />
    <TextField
      v-if="part === 'mediation'"
      v-model="values.facts"
      name="facts"
      :label="t.facts"
      :hint="t.factsHint"
      rows="3"
      v-bind="ConcludeCaseLimits.facts"
      :required="needsFacts"
      :optional="!needsFacts"
    />
    <TextField
      v-model="values.text"
      name="text"
      :label="t.parts[part].text"
      :hint="t.parts[part].textHint"
      rows="4"
      v-bind="ConcludeCaseLimits.text"
      required
    />
    <TextField
      v-if="isAgreement"
      v-model="values.followUpOn"
      name="follow_up_on"
      :label="t.followUpOn"
      :hint="t.followUpHint"
      type="date"
      required
    />
    <TextField
      v-if="part !== 'mediation'"
      v-model="values.reference"
      name="reference"
      :label="t.reference"
      :hint="t.referenceHint"
      v-bind="ConcludeCaseLimits.reference"
      optional
    />
    <ChoiceField
      v-if="isAgreement && !view.proceeding.mediation?.consents?.length"
      v-model="values.consented"
      name="consented"
      :label="t.consent"
      :options="[{ value: true, label: t.allConsent }]"
      required
    />
    <ViolenceField v-if="part === 'mediation' && !view.proceeding.mediation?.violence" v-model="values.violence" />
    <FormField v-slot="{ control }" name="evidence" :label="t.files" optional>
      <FilePicker :id="control.id" v-model="files.evidence" />
    </FormField>
  </AppForm>
</template>
