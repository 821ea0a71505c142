<script setup lang="ts">
import { useAction } from '../../api/action'
import { sendCommand } from '../../api/command'
import { draft } from '../../forms/legacyDraft'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import type { Field, Step } from './stepDialog'
import { t } from './words'

/** The form of a step. What is typed stays until the step is taken. */
const { step } = defineProps<{ step: Step }>()
const emit = defineEmits<{ done: [] }>()
const blank = ({ kind, value }: Field): unknown => value ?? (kind === 'many' ? [] : kind === 'flag' ? false : '')
// eslint-disable-next-line @typescript-eslint/no-explicit-any -- Each kind of field binds a type of its own.
const form = draft<Record<string, any>>(
  `${step.path} ${step.title}`,
  Object.fromEntries(step.fields.map(each => [each.name, blank(each)])),
  [],
)
const answers = form.fields
const sending = useAction()

function sent({ name, kind }: Field): unknown {
  const answer = answers.value[name]
  return answer === '' ? undefined : kind === 'yuan' ? Math.round(100 * answer) : answer
}

const submit = () =>
  sending.run(async () => {
    const given = Object.fromEntries(step.fields.map(each => [each.name, sent(each)]))
    const receipt = await sendCommand(step.path, step.body?.(given) ?? given, { version: step.version })
    form.clear()
    step.then?.(receipt)
    emit('done')
  })
</script>

<template>
  <form class="stack" @submit.prevent="submit">
    <template v-for="({ name, label, kind, options, isOptional }, index) in step.fields" :key="name">
      <label v-if="kind === 'flag'" class="tick"><input v-model="answers[name]" type="checkbox">{{ label }}</label>
      <fieldset v-else-if="kind === 'many'">
        <legend>{{ label }}</legend>
        <div class="choice"><label v-for="each in options" :key="each.value" class="tick"><input v-model="answers[name]" type="checkbox" :value="each.value">{{ each.label }}</label></div>
      </fieldset>
      <label v-else class="field">{{ label }}
        <select v-if="kind === 'one'" v-model="answers[name]" class="input" required :autofocus="!index"><option value="" disabled>{{ t.choose }}</option><option v-for="each in options" :key="each.value" :value="each.value">{{ each.label }}</option></select>
        <textarea v-else-if="kind === 'text'" v-model="answers[name]" class="input" :readonly="sending.busy" :required="!isOptional" :autofocus="!index" />
        <input v-else-if="kind === 'yuan' || kind === 'number'" v-model="answers[name]" class="input" type="number" min="0" :step="kind === 'yuan' ? 0.01 : 1" :required="!isOptional" :autofocus="!index">
        <input v-else v-model="answers[name]" class="input" :type="kind" :required="!isOptional" :autofocus="!index">
      </label>
    </template>
    <ErrorMessage :error="sending.error" />
    <button class="button main" :disabled="sending.busy">{{ t.save }}</button>
  </form>
</template>
