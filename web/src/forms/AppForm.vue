<script setup lang="ts">
import { computed, nextTick, provide, ref } from 'vue'
import { filesInProgress } from '../media/progress'
import ErrorMessage from '../ui/ErrorMessage.vue'
import { FORM, type FormState } from './form'
import { t } from './words'

/** Shows a form made by `useForm`: its fields, its error and its buttons. */
const props = defineProps<{
  form: FormState
  /** Runs on submit, once the fields are valid. */
  action: () => unknown
  /** Without a label, the page supplies its own submit button. */
  submitLabel?: string | undefined
  /** The page's primary action is elsewhere. */
  secondary?: boolean
  disabled?: boolean
  /** Listening to `cancel` adds a button for it. The draft is kept. */
  onCancel?: (() => void) | undefined
}>()
provide(FORM, props.form)

const element = ref<HTMLFormElement>()
const isDisabled = computed(() => props.disabled || props.form.busy || filesInProgress.value > 0)

function validate(form: FormState): boolean {
  const errors = [...form.fields].map(([name, check]) => [name, check()]).filter(([, message]) => message)
  form.error = ''
  form.fieldErrors = Object.fromEntries(errors)
  // The browser checks controls that are not inside a field.
  return !errors.length && element.value!.reportValidity()
}

async function submit(): Promise<void> {
  if (isDisabled.value) return
  if (validate(props.form)) await props.form.submit(props.action)
  await nextTick()
  element.value?.querySelector('.faulty')?.querySelector<HTMLElement>('input, textarea, select, button')?.focus()
}

defineExpose({ submit })
</script>

<template>
  <form ref="element" class="form" novalidate :aria-busy="form.busy" @submit.prevent="submit">
    <slot />
    <ErrorMessage :error="form.error" class="form-error" />
    <div v-if="submitLabel || $slots.buttons" class="form-buttons">
      <button v-if="submitLabel" class="button" :class="{ main: !secondary }" :disabled="isDisabled">
        {{ submitLabel }}
      </button>
      <slot name="buttons" :disabled="isDisabled" />
      <button v-if="onCancel" type="button" class="button plain" @click="onCancel()">{{ t.cancel }}</button>
    </div>
  </form>
</template>
