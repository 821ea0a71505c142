<script setup lang="ts">
import { nextTick, ref } from 'vue'
import { AnswerQuestionLimits } from '../../api/lengths'
import { url } from '../../api/routes'
import Photos from '../../media/Photos.vue'
import { filesInProgress } from '../../media/progress'
import Recorder from '../../media/voice/Recorder.vue'
import { enqueue } from '../../outbox/outbox'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import { t } from '../handling/words'
import { objectionDraft } from './objectionDraft'
import Phrases from './Phrases.vue'

/** The reporter's objection to a result that has not been checked: tapped, spoken or typed. It is added to the report. */
const props = defineProps<{ of: string; label: string; toCentre: boolean }>()

const form = objectionDraft(props.of)
const { fields, shots } = form
const fault = ref('')
const box = ref<HTMLElement>()

async function open() {
  fields.value.isOpen = true
  await nextTick()
  // Focus on the text box would raise a keyboard over the phrases.
  box.value?.focus({ preventScroll: true })
  box.value?.scrollIntoView()
}

async function submit() {
  const sounds = shots.value.sounds!
  const text = fields.value.text.trim() || (sounds.length ? t.inRecording : '')
  fault.value = text ? '' : t.needsPhrase
  if (!text) return
  const path = url('/cases/{case_id}/additions', { case_id: props.of })
  const evidence = [...shots.value.evidence!, ...sounds]
  await enqueue({
    kind: 'answer',
    path,
    title: text,
    caseId: props.of,
    body: { text },
    shots: { evidence },
    draft: form,
  })
  scrollTo(0, 0)
}
</script>

<template>
  <form v-if="fields.isOpen" ref="box" tabindex="-1" novalidate @submit.prevent="submit">
    <div class="field">
      <label for="objection">{{ t.whatIsWrong }}</label>
      <Phrases v-model="fields.text" :phrases="t.phrases" />
      <textarea id="objection" v-model="fields.text" class="input" rows="2" v-bind="AnswerQuestionLimits.text" />
    </div>
    <Recorder v-model="shots.sounds!" />
    <Photos v-model="shots.evidence!" compact />
    <ErrorMessage :error="fault" />
    <button class="button main" :disabled="filesInProgress > 0">{{ toCentre ? t.tellCentre : t.tellChecker }}</button>
    <button type="button" class="button plain" @click="fields.isOpen = false">{{ t.neverMind }}</button>
  </form>
  <button v-else type="button" class="button" @click="open">{{ label }}</button>
</template>

<style scoped>
form {
  display: grid;
  gap: var(--gap-2);
  margin-inline: calc(-1 * var(--gap-3));
  padding: var(--gap-3);
  border-radius: var(--round);
  background: var(--paper);
  grid-template-columns: minmax(0, 1fr);
}
</style>
