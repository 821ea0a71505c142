<script setup lang="ts">
import { nextTick, ref } from 'vue'
import { AnswerQuestionLimits } from '../../api/lengths'
import { url } from '../../api/routes'
import AppForm from '../../forms/AppForm.vue'
import FormField from '../../forms/FormField.vue'
import Photos from '../../media/Photos.vue'
import Recorder from '../../media/voice/Recorder.vue'
import { t as voiceWords } from '../../media/voice/words'
import { t } from '../handling/words'
import InPhoneBar from '../own/InPhoneBar.vue'
import { useObjectionForm } from './objectionForm'
import Phrases from './Phrases.vue'

/** The reporter's objection to a result that has not been checked: tapped, spoken or typed. It is added to the report. */
const props = defineProps<{ caseId: string; label: string; toCentre: boolean; isRepair: boolean }>()

const form = useObjectionForm(props.caseId)
const { values, files } = form
const formComponent = ref<{ $el: HTMLElement }>()

async function open() {
  values.isOpen = true
  await nextTick()
  // Focus on the text box would raise a keyboard over the phrases.
  formComponent.value?.$el.focus({ preventScroll: true })
  formComponent.value?.$el.scrollIntoView()
}

async function submit() {
  const sounds = files.sounds
  const text = values.text.trim() || (sounds.length ? voiceWords.inRecording : '')
  if (!text) formComponent.value?.$el.scrollIntoView({ block: 'end' })
  if (!text) throw new Error(t.needsPhrase)
  const path = url('/cases/{case_id}/additions', { case_id: props.caseId })
  const evidence = [...files.evidence, ...sounds]
  await form.enqueue({ kind: 'answer', path, title: text, caseId: props.caseId, body: { text }, shots: { evidence } })
  scrollTo(0, 0)
}
</script>

<template>
  <AppForm v-if="values.isOpen" id="objection-form" ref="formComponent" tabindex="-1" :form="form" :action="submit">
    <FormField id="objection" v-slot="{ control }" :label="isRepair ? t.whatIsWrong : t.objection">
      <Phrases v-model="values.text" :phrases="isRepair ? t.phrases : t.resultPhrases" />
      <textarea
        :id="control.id"
        v-model="values.text"
        class="input"
        rows="2"
        :maxlength="AnswerQuestionLimits.text.maxlength"
      />
    </FormField>
    <Recorder v-model="files.sounds" />
    <Photos v-model="files.evidence" compact />
    <slot />
    <template #buttons="{ disabled }">
      <InPhoneBar>
        <button form="objection-form" class="button main" :disabled="disabled">
          {{ toCentre ? t.tellCentre : isRepair ? t.tellChecker : t.tellStaff }}
        </button>
      </InPhoneBar>
      <button type="button" class="button plain" @click="values.isOpen = false">{{ t.neverMind }}</button>
    </template>
  </AppForm>
  <InPhoneBar v-else>
    <button type="button" class="button" @click="open">{{ label }}</button>
  </InPhoneBar>
</template>

<style scoped>
form {
  gap: var(--gap-2);
  scroll-margin-bottom: 12rem;
  margin-inline: calc(-1 * var(--gap-3));
  padding: var(--gap-3);
  border-radius: var(--round);
  background: var(--paper);
}
</style>
