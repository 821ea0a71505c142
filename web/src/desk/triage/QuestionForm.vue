<script setup lang="ts">
import { ref } from 'vue'
import { AskReporterLimits } from '../../api/lengths'
import AppForm from '../../forms/AppForm.vue'
import { useForm } from '../../forms/form'
import TextField from '../../forms/TextField.vue'
import KeyCap from '../../ui/KeyCap.vue'
import { t } from './words'

/** Takes the dispatcher's question to the reporter. */
const props = defineProps<{ caseId: string }>()
const emit = defineEmits<{ ask: [question: string] }>()

const form = useForm({ draft: `question ${props.caseId}`, initial: { question: '' } })
const appForm = ref<InstanceType<typeof AppForm>>()
const ask = () => emit('ask', form.values.question.trim())
</script>

<template>
  <AppForm
    ref="appForm"
    :form="form"
    :action="ask"
    @keydown.ctrl.enter="appForm?.submit()"
    @keydown.meta.enter="appForm?.submit()"
  >
    <TextField
      id="question"
      v-model="form.values.question"
      :label="t.question"
      :hint="t.questionHow"
      rows="4"
      v-bind="AskReporterLimits.question"
      autofocus
      required
    />
    <button class="button main">
      {{ t.send }}
      <KeyCap of="ctrl+enter" />
    </button>
  </AppForm>
</template>
