<script setup lang="ts">
import { computed } from 'vue'
import { FollowUpCaseLimits } from '../../api/lengths'
import { url } from '../../api/routes'
import type { ProceedingView } from '../../api/types'
import AppForm from '../../forms/AppForm.vue'
import ChoiceField from '../../forms/ChoiceField.vue'
import { useForm } from '../../forms/form'
import TextField from '../../forms/TextField.vue'
import ViolenceField from './ViolenceField.vue'
import { t, type Part } from './words'

/** One conversation that is both the check and the return visit. */
const props = defineProps<{ view: ProceedingView; part: Part }>()
const emit = defineEmits<{ done: []; cancel: [] }>()

const form = useForm({
  draft: `follow-up ${props.view.case_id}`,
  initial: {
    holds: null as boolean | null,
    text: '',
    score: 0,
    violence: (props.view.proceeding.mediation ? false : null) as boolean | null,
    channel: (props.part === 'application' ? 'counter' : 'phone') as keyof typeof t.channels,
  },
})
const { values } = form
const canRate = props.view.actions?.some(({ step, needs }) => step === 'follow_up' && needs?.includes('score'))
const finding = props.view.proceeding.conclusion?.finding ?? ''
const hasFailed = props.part === 'mediation' && ['not_agreed', 'declined', 'discontinued'].includes(finding)
const outcomes = computed(() => {
  const { holds, fails } = hasFailed ? t.withoutAgreement : t.parts[props.part]
  return [
    { value: true, label: holds },
    { value: false, label: fails },
  ]
})
const scores = computed(() => t.scores.map((label, value) => ({ value, label })).reverse())

async function followUp() {
  const holds = !!values.holds
  await form.post(url('/cases/{case_id}/follow-up', props.view), {
    ...values,
    holds,
    violence: !!values.violence,
    score: (holds && values.score) || null,
  })
  emit('done')
}
</script>

<template>
  <AppForm :form="form" :action="followUp" :submit-label="t.saveFollowUp" @cancel="emit('cancel')">
    <ChoiceField
      v-model="values.holds"
      name="holds"
      :label="t.outcome"
      :options="outcomes"
      :hint="t.parts[part].outcomeHint"
      required
    />
    <template v-if="values.holds && canRate">
      <ChoiceField v-model="values.score" name="score" :label="t.score" :options="scores" :hint="t.scoreHint" />
      <ChoiceField v-if="values.score" v-model="values.channel" :label="t.channel" :options="t.channels" />
    </template>
    <ViolenceField v-if="part === 'mediation'" v-model="values.violence" />
    <TextField
      v-model="values.text"
      name="text"
      :label="t.heard"
      rows="2"
      v-bind="FollowUpCaseLimits.text"
      :readers="values.violence ? 'centre' : FollowUpCaseLimits.text.readers"
      :required="values.holds === false"
      :optional="values.holds !== false"
    />
  </AppForm>
</template>
