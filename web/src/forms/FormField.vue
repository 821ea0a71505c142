<script setup lang="ts">
import { computed, defineAsyncComponent, inject, ref, useId, watchEffect } from 'vue'
import { isStaff } from '../session/session'
import type { FieldProps } from './field'
import { FORM } from './form'
import { constraintError } from './validation'
import { t } from './words'

/** Only staff see it, so a resident's first page does not load it. */
const ReadersNote = defineAsyncComponent(() => import('./readers/ReadersNote.vue'))

/** The label, hint and error around any control, or around a `group` of them. The slot gets the control's attributes. */
const props = defineProps<FieldProps & { group?: boolean }>()
const form = inject(FORM, null)
const element = ref<HTMLElement>()
const generatedId = useId()
const controlId = computed(() => props.id ?? generatedId)
const fieldName = computed(() => props.name ?? generatedId)

const error = computed(() => form?.fieldErrors[fieldName.value])
/** Screen readers announce only the first error of a form. */
const isFirstError = computed(() => Object.keys(form?.fieldErrors ?? {})[0] === fieldName.value)
/** Text typed while the form is being sent would be lost when it resets. */
const isLocked = computed(() => !!form?.busy && !form.keepValues)
const namedReaders = computed(() => isStaff() && props.readers)
const noteIds = computed(() =>
  [props.hint && `${generatedId}-hint`, namedReaders.value && `${generatedId}-readers`].filter(Boolean).join(' '),
)
const control = computed(() => ({
  id: controlId.value,
  'aria-invalid': !!error.value,
  'aria-describedby': error.value ? `${generatedId}-error` : noteIds.value || undefined,
}))

/** Return the first error among this field's controls, leaving out those of nested fields; empty if there is none. */
function findInputError(): string {
  const controls = [...(element.value?.querySelectorAll<HTMLInputElement>('input, textarea, select') ?? [])]
  return (
    controls
      .filter(each => each.closest('.field') === element.value)
      .map(each => constraintError(each, props.missingText))
      .find(Boolean) ?? ''
  )
}

function clearError(): void {
  if (form && error.value) form.fieldErrors = { ...form.fieldErrors, [fieldName.value]: '' }
}

watchEffect(onCleanup => {
  const name = fieldName.value
  form?.fields.set(name, findInputError)
  onCleanup(() => form?.fields.get(name) === findInputError && form.fields.delete(name))
})
</script>

<template>
  <component
    :is="group ? 'fieldset' : 'div'"
    ref="element"
    class="field"
    :class="[props.class, { faulty: error }]"
    @input="clearError"
  >
    <component
      :is="group ? 'legend' : 'label'"
      v-if="label"
      :for="group ? undefined : controlId"
      :class="{ unseen: hideLabel }"
    >
      {{ label }}
      <small v-if="optional" class="soft">{{ t.optional }}</small>
    </component>
    <slot :control="control" :is-locked="isLocked" />
    <ReadersNote v-if="namedReaders" :id="`${generatedId}-readers`" :readers="namedReaders" />
    <p v-if="hint" :id="`${generatedId}-hint`" class="soft">{{ hint }}</p>
    <p v-if="error" :id="`${generatedId}-error`" class="fault" :role="isFirstError ? 'alert' : undefined">
      {{ error }}
    </p>
  </component>
</template>
