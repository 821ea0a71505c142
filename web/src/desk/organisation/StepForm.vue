<script setup lang="ts">
import type { RequestOptions } from '../../api/client'
import AppForm from '../../forms/AppForm.vue'
import CheckboxField from '../../forms/CheckboxField.vue'
import ChoiceField from '../../forms/ChoiceField.vue'
import { useForm } from '../../forms/form'
import SelectField from '../../forms/SelectField.vue'
import TextField from '../../forms/TextField.vue'
import type { Field, Step } from './stepDialog'
import { t } from './words'

/** Renders and sends the form that a `Step` describes. */
const { step } = defineProps<{ step: Step }>()
const emit = defineEmits<{ done: [] }>()

const INPUT_ATTRIBUTES = {
  text: { rows: 2 },
  date: { type: 'date' },
  yuan: { type: 'number', min: 0, step: 0.01 },
  number: { type: 'number', min: 0, step: 1 },
}

function emptyValue({ kind }: Field): unknown {
  if (kind === 'many') return []
  return kind === 'flag' ? false : ''
}

// eslint-disable-next-line @typescript-eslint/no-explicit-any -- Each kind of field binds a type of its own.
const form = useForm<Record<string, any>>({
  draft: `${step.path} ${step.title}`,
  initial: Object.fromEntries(step.fields.map(field => [field.name, field.value ?? emptyValue(field)])),
})
const { values } = form
// The path and body were type-checked by `openStep`.
const post = form.post as unknown as (path: string, body: object, options: RequestOptions) => Promise<unknown>

function toRequestValue({ name, kind }: Field): unknown {
  if (values[name] === '') return undefined
  return kind === 'yuan' ? Math.round(100 * values[name]) : values[name]
}

async function save() {
  const answers = Object.fromEntries(step.fields.map(field => [field.name, toRequestValue(field)]))
  const receipt = await post(step.path, step.body?.(answers) ?? answers, { version: step.version })
  step.onDone?.(receipt)
  emit('done')
}
</script>

<template>
  <AppForm :form="form" :action="save" :submit-label="t.save">
    <template v-for="({ name, label, kind, options, isOptional }, index) in step.fields" :key="name">
      <CheckboxField v-if="kind === 'flag'" v-model="values[name]" :name="name" :label="label" />
      <ChoiceField
        v-else-if="kind === 'many'"
        v-model="values[name]"
        :name="name"
        :label="label"
        :options="options!"
        list
      />
      <SelectField
        v-else-if="kind === 'one'"
        v-model="values[name]"
        :name="name"
        :label="label"
        :options="options"
        required
        :autofocus="!index"
      >
        <option value="" disabled>{{ t.choose }}</option>
      </SelectField>
      <TextField
        v-else
        v-model="values[name]"
        :name="name"
        :label="label"
        v-bind="kind && INPUT_ATTRIBUTES[kind]"
        :required="!isOptional"
        :autofocus="!index"
      />
    </template>
  </AppForm>
</template>

<style scoped>
.form :deep(fieldset > div) {
  display: grid;
  grid-template-columns: 1fr 1fr;
}
</style>
