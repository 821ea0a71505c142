<script setup lang="ts">
import { computed, defineAsyncComponent, inject, nextTick, ref, watch } from 'vue'
import { AnswerQuestionLimits } from '../../api/lengths'
import { url, type Target } from '../../api/routes'
import { allows } from '../../api/steps'
import type { CaseView } from '../../api/types'
import { caseTitle } from '../../district/caseTitle'
import { stepWordsOf } from '../../district/procedures/steps/words'
import AppForm from '../../forms/AppForm.vue'
import { useForm } from '../../forms/form'
import FormField from '../../forms/FormField.vue'
import TextField from '../../forms/TextField.vue'
import Photos from '../../media/Photos.vue'
import { t as voiceWords } from '../../media/voice/words'
import { enqueue, type Submission } from '../../outbox/outbox'
import { useUnseen } from '../../outbox/unseen'
import { formatDateTime } from '../../time/format'
import ReadAloud from '../../ui/ReadAloud.vue'
import { words } from '../../words/words'
import { t as handlingWords } from '../handling/words'
import InPhoneBar from '../own/InPhoneBar.vue'
import { PHONE_BAR } from '../own/phoneBar'
import { addedSinceResult, type TimelineLine } from '../timeline'
import { t } from '../words'
import Phrases from './Phrases.vue'
import UnsentObjection from './UnsentObjection.vue'

/** The reporter's form for answering a question, rating the result or reopening the case. */
const props = defineProps<{ case: CaseView; lines: TimelineLine[] }>()

const Recorder = defineAsyncComponent(() => import('../../media/voice/Recorder.vue'))

const form = useForm({
  draft: `reporter ${props.case.case_id}`,
  initial: { text: '', solved: null as boolean | null, score: 0 },
  files: ['evidence', 'sounds'],
})
const { values, files } = form
const attachments = computed(() => [...files.evidence, ...files.sounds])
watch([() => values.text, () => attachments.value.length], () => (form.error = ''))
/** A procedure with its own words asks only for a rating of the service. */
const own = computed(() => stepWordsOf(props.case))
const isObjecting = computed(() => values.solved === false && (!own.value || allows(props.case, 'record_dissatisfied')))
const hasBar = !!inject(PHONE_BAR, undefined)
const isReopening = ref(false)
const unseen = useUnseen()
const hasUnseenStep = computed(() =>
  unseen.value.some(({ caseId, kind }) => caseId === props.case.case_id && kind !== 'evidence'),
)
const mode = computed(() => {
  if (hasUnseenStep.value) return null
  if (allows(props.case, 'answer_question')) return 'answer'
  if (allows(props.case, 'record_satisfied')) return 'rate'
  return allows(props.case, 'reopen') ? 'reopen' : null
})
// Scroll to the error: it is at the end of the form, while the button may be in the bar.
watch(
  () => form.error,
  error => error && void scrollToSubmit(),
)
const needsText = computed(() => mode.value !== 'rate' || isObjecting.value)
/** While there is nothing to send, the bar's button leads to the fields, which may lie below the screen. */
const invitation = computed(() => {
  if (!hasBar) return ''
  if (mode.value === 'answer') return values.text || attachments.value.length ? '' : handlingWords.toAnswer
  const lacksRating = mode.value === 'rate' && own.value && !isObjecting.value && !values.score
  return lacksRating ? handlingWords.toRating : ''
})
/** An objection takes no files, so its recordings are added to the report. */
const maySpeakObjection = computed(() => mode.value !== 'answer' && needsText.value && allows(props.case, 'add_text'))
const textLabels = computed(() => ({ answer: t.answerIt, reopen: t.reopenAsk, rate: own.value?.objectWhy ?? t.whyNot }))

const reusableAdditions = computed(() =>
  mode.value === 'answer' ? [] : addedSinceResult(props.lines).filter(({ text }) => !values.text.includes(text)),
)
const appendText = (text: string) => (values.text = `${values.text}\n${text}`.trim())

const formComponent = ref<{ $el: HTMLElement }>()
/** Reveal the rest of the form, which may lie below the screen after a choice or a recording. */
const scrollToSubmit = () => nextTick(() => formComponent.value?.$el.scrollIntoView({ block: 'end' }))

/** Focus the choice after it has moved from the bar into the form. */
async function followChoice() {
  await scrollToSubmit()
  formComponent.value?.$el.querySelector<HTMLElement>('[name=solved]:checked')?.focus({ preventScroll: true })
}

function startReopening() {
  isReopening.value = true
  void scrollToSubmit()
}

function reuseObjection(text: string) {
  appendText(text)
  values.solved = false
  void scrollToSubmit()
}

/** Queue a step, and scroll to the top of the page, which shows its status. */
const send = <T extends Target<'post'>>(path: T, submission: Pick<Submission<NoInfer<T>>, 'kind' | 'body'>) =>
  form
    .enqueue<T>({
      ...submission,
      path,
      title: caseTitle(props.case.excerpt || props.case.text, props.case),
      caseId: props.case.case_id,
      ...(submission.kind === 'answer' && { shots: { evidence: attachments.value } }),
      ...(submission.kind.endsWith('satisfied') && { times: { done_at: Date.now() } }),
    })
    .then(() => scrollTo(0, 0))

async function sendRecordings() {
  await enqueue({
    kind: 'answer',
    path: url('/cases/{case_id}/additions', props.case),
    title: caseTitle(props.case.excerpt || props.case.text, props.case),
    caseId: props.case.case_id,
    body: { text: voiceWords.inRecording },
    shots: { evidence: files.sounds },
  })
  files.sounds = []
}

async function submitObjection() {
  const isSpoken = maySpeakObjection.value && files.sounds.length > 0
  const isReopened = mode.value === 'reopen'
  const reason = values.text.trim() || (isSpoken ? voiceWords.inRecording : '')
  if (!reason) throw new Error(own.value ? t.needsWords : handlingWords.needsPhrase)
  if (isSpoken) await sendRecordings()
  if (isReopened) return send(url('/cases/{case_id}/reopening', props.case), { kind: 'reopen', body: { reason } })
  return send(url('/cases/{case_id}/visits/dissatisfied', props.case), {
    kind: 'dissatisfied',
    body: { reason, channel: 'app' },
  })
}

function submit() {
  const { text, score } = values
  const reason = text.trim()
  if (mode.value === 'answer') {
    if (!reason && !attachments.value.length) throw new Error(t.needsWordsOrPhoto)
    return send(url('/cases/{case_id}/answer', props.case), { kind: 'answer', body: { text: reason } })
  }
  if (mode.value === 'rate' && !isObjecting.value)
    return send(url('/cases/{case_id}/visits/satisfied', props.case), {
      kind: 'satisfied',
      body: { resolved: true, score, channel: 'app' },
    })
  return submitObjection()
}
</script>

<template>
  <InPhoneBar v-if="mode === 'reopen' && !isReopening && !values.text && !files.sounds.length">
    <button type="button" class="button" @click="startReopening">{{ own?.object ?? t.isBack }}</button>
  </InPhoneBar>
  <AppForm v-else-if="mode" id="reporter-form" ref="formComponent" class="card" :form="form" :action="submit">
    <template v-if="mode === 'answer'">
      <h2>{{ words.question }}</h2>
      <p>{{ props.case.question }}</p>
      <p v-if="props.case.state === 'awaiting_reporter' && props.case.due_at && !props.case.danger" class="soft">
        {{ handlingWords.answerBy(formatDateTime(props.case.due_at)) }}
      </p>
      <ReadAloud :text="props.case.question ?? ''" :label="t.readQuestion" />
      <Recorder v-model="files.sounds" @update:model-value="scrollToSubmit" />
      <Photos v-model="files.evidence" compact />
    </template>
    <template v-else-if="mode === 'rate'">
      <h2>{{ own?.rate ?? t.solvedAsk }}</h2>
      <p v-if="own && !isObjecting" class="soft">{{ own.rateHow }}</p>
      <InPhoneBar v-if="!own" :stays="values.solved !== null">
        <div class="choice" role="radiogroup" :aria-label="t.solvedAsk" @change="followChoice">
          <label>
            <input
              v-model="values.solved"
              class="unseen"
              type="radio"
              form="reporter-form"
              name="solved"
              :value="true"
            />
            <span class="button">{{ words.solved }}</span>
          </label>
          <label>
            <input
              v-model="values.solved"
              class="unseen"
              type="radio"
              form="reporter-form"
              name="solved"
              :value="false"
            />
            <span class="button">{{ words.notSolved }}</span>
          </label>
        </div>
      </InPhoneBar>
      <UnsentObjection
        v-if="!own && !values.solved"
        :case-id="props.case.case_id"
        class="offer"
        @taken="reuseObjection"
      />
      <p v-if="!own && values.solved === null" class="soft">{{ handlingWords.ifUnrated }}</p>
      <FormField v-if="own ? !isObjecting : values.solved" :label="words.score" group>
        <div class="scores" @change="scrollToSubmit">
          <label v-for="(score, index) in words.scores" :key="score">
            <input v-model="values.score" class="unseen" type="radio" name="score" :value="index + 1" />
            <span class="button">{{ score }}</span>
          </label>
        </div>
      </FormField>
      <button
        v-if="own && allows(props.case, 'record_dissatisfied')"
        type="button"
        class="button plain"
        @click="values.solved = isObjecting"
      >
        {{ isObjecting ? handlingWords.neverMind : own.object }}
      </button>
    </template>
    <TextField
      v-if="needsText"
      id="said"
      v-model="values.text"
      :label="textLabels[mode]"
      rows="3"
      v-bind="AnswerQuestionLimits.text"
    >
      <Phrases
        v-if="mode !== 'answer' && !own"
        v-model="values.text"
        :phrases="mode === 'reopen' ? handlingWords.phrasesIfBack : handlingWords.phrases"
      />
      <button
        v-for="addition in reusableAdditions"
        :key="addition.key"
        type="button"
        class="button offer"
        @click="appendText(addition.text)"
      >
        {{ t.useAdded(addition.text) }}
      </button>
    </TextField>
    <Recorder v-if="maySpeakObjection" v-model="files.sounds" />
    <InPhoneBar v-if="invitation">
      <button type="button" class="button main" @click="scrollToSubmit">{{ invitation }}</button>
    </InPhoneBar>
    <template v-if="!invitation && (needsText || values.score)" #buttons="{ disabled }">
      <InPhoneBar>
        <button form="reporter-form" class="button main" :disabled="disabled">
          {{ mode === 'reopen' ? words.reopen : words.send }}
        </button>
      </InPhoneBar>
    </template>
  </AppForm>
</template>

<style scoped>
/* The bar and the tabs cover the bottom of the screen. */
form {
  scroll-margin-bottom: 9rem;
}
form :deep(.form-buttons:empty) {
  display: none;
}
.offer {
  padding-block: var(--gap-2);
  font-weight: 400;
  text-align: left;
  white-space: normal;
  overflow-wrap: anywhere;
}
.scores {
  display: grid;
  gap: var(--gap-2);
}
.scores .button {
  width: 100%;
}
</style>
