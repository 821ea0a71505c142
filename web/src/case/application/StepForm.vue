<script setup lang="ts">
import { AskByDepartmentLimits, SupplyPapersLimits, VoidCertificateLimits } from '../../api/lengths'
import { url } from '../../api/routes'
import type { Application } from '../../api/types'
import AppForm from '../../forms/AppForm.vue'
import { useForm } from '../../forms/form'
import TextField from '../../forms/TextField.vue'
import { upload } from '../../outbox/delivery'
import PaperFields from './PaperFields.vue'
import { t as sending } from './sending/words'
import { t } from './words'

/** The form for papers, for discontinuing an application or taking it back, or for voiding a certificate. */
const props = defineProps<{
  caseId: string
  application: Application
  step: 'supply' | 'check' | 'discontinue' | 'passOn' | 'ask' | 'void' | 'takeBack'
}>()
const emit = defineEmits<{ done: []; cancel: [] }>()

const ofCase = { case_id: props.caseId }
const form = useForm({
  draft: `application ${props.step} ${props.caseId}`,
  initial: () => ({
    text: '',
    received: props.application.item.papers.filter(each => !props.application.missing?.includes(each)),
  }),
  files: ['evidence'],
})
const { values, files } = form

async function supply() {
  const evidence = await Promise.all(files.evidence.map(file => upload(file, file.bytes)))
  await form.post(url('/applications/{case_id}/papers', ofCase), {
    received: values.received,
    evidence,
    text: values.text,
    ...(props.step === 'passOn' && { on_absence: 'pass_on' as const }),
  })
  emit('done')
}

async function discontinue() {
  await form.post(url('/applications/{case_id}/papers', ofCase), { on_absence: 'discontinue', text: values.text })
  emit('done')
}

async function ask() {
  await form.post(url('/cases/{case_id}/department-question', ofCase), { question: values.text })
  emit('done')
}

async function takeBack() {
  await form.post(url('/cases/{case_id}/additions', ofCase), { text: t.takeBackText(values.text) })
  emit('done')
}

async function voidCertificate() {
  await form.post(url('/applications/{case_id}/voiding', ofCase), { reason: values.text })
  emit('done')
}
</script>

<template>
  <AppForm v-if="step === 'supply'" :form="form" :action="supply" :submit-label="t.savePapers" @cancel="emit('cancel')">
    <PaperFields v-model="values.received" v-model:files="files.evidence" :papers="application.item.papers" />
  </AppForm>
  <AppForm
    v-else-if="step === 'check'"
    :form="form"
    :action="supply"
    :submit-label="values.received.length < application.item.papers.length ? sending.listMissing : sending.accept"
    @cancel="emit('cancel')"
  >
    <PaperFields
      v-model="values.received"
      v-model:files="files.evidence"
      :papers="application.item.papers"
      :label="sending.accepted"
    />
    <TextField
      v-model="values.text"
      name="text"
      :label="sending.note"
      :hint="sending.noteHint"
      rows="2"
      v-bind="SupplyPapersLimits.text"
      optional
    />
  </AppForm>
  <AppForm
    v-else-if="step === 'passOn'"
    :form="form"
    :action="supply"
    :submit-label="sending.passOn"
    @cancel="emit('cancel')"
  >
    <p>{{ sending.passOnHint }}</p>
    <PaperFields
      v-model="values.received"
      v-model:files="files.evidence"
      :papers="application.item.papers"
      :label="sending.accepted"
    />
  </AppForm>
  <AppForm
    v-else-if="step === 'discontinue'"
    :form="form"
    :action="discontinue"
    :submit-label="sending.discontinue"
    @cancel="emit('cancel')"
  >
    <p>{{ sending.discontinueHint }}</p>
    <TextField
      v-model="values.text"
      name="text"
      :label="sending.noteForFamily"
      rows="2"
      v-bind="SupplyPapersLimits.text"
      optional
    />
  </AppForm>
  <AppForm v-else-if="step === 'ask'" :form="form" :action="ask" :submit-label="t.sendRequest" @cancel="emit('cancel')">
    <TextField
      v-model="values.text"
      name="question"
      :label="t.askWhat"
      :hint="t.askHint"
      rows="3"
      v-bind="AskByDepartmentLimits.question"
      required
    />
  </AppForm>
  <AppForm
    v-else-if="step === 'takeBack'"
    :form="form"
    :action="takeBack"
    :submit-label="t.sendTakeBack"
    @cancel="emit('cancel')"
  >
    <TextField
      v-model="values.text"
      name="text"
      :label="t.takeBackWhy"
      :hint="t.takeBackHint"
      rows="2"
      v-bind="VoidCertificateLimits.reason"
      required
    />
  </AppForm>
  <AppForm v-else :form="form" :action="voidCertificate" :submit-label="t.voidCertificate" @cancel="emit('cancel')">
    <TextField
      v-model="values.text"
      name="reason"
      :label="t.voidReason"
      :hint="t.voidHint"
      rows="2"
      v-bind="VoidCertificateLimits.reason"
      required
    />
  </AppForm>
</template>
