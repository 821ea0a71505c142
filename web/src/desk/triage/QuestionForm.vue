<script setup lang="ts">
import { AskReporterLimits } from '../../api/lengths'
import { draft } from '../../forms/legacyDraft'
import KeyCap from '../../ui/KeyCap.vue'
import { t } from './words'

/** A question to the reporter. It stays on this device until it is sent. */
const props = defineProps<{ about: string }>()
const emit = defineEmits<{ ask: [question: string] }>()

const { fields: written, clear } = draft(`question ${props.about}`, { question: '' }, [])

function send() {
  const question = written.value.question.trim()
  if (!question) return
  emit('ask', question)
  clear()
}
</script>

<template>
  <form @submit.prevent="send" @keydown.ctrl.enter="send" @keydown.meta.enter="send">
    <div class="field">
      <label for="question">{{ t.question }}</label>
      <textarea id="question" v-model="written.question" class="input" rows="4" v-bind="AskReporterLimits.question" aria-describedby="question-how" autofocus required />
      <p id="question-how" class="soft">{{ t.questionHow }}</p>
    </div>
    <button class="button main">{{ t.send }} <KeyCap of="ctrl+enter" /></button>
  </form>
</template>

<style scoped>
form {
  display: grid;
  gap: var(--gap-4);
}
</style>
