<script setup lang="ts" generic="Value">
import { toOptionList, type FieldProps, type Options } from './field'
import FormField from './FormField.vue'

defineOptions({ inheritAttrs: false })
/** A drop-down list. `<option>`s in the slot come before the `options`. */
const { options, ...field } = defineProps<FieldProps & { options?: Options<unknown> | undefined }>()
const selected = defineModel<Value>({ required: true })
</script>

<template>
  <FormField v-slot="{ control }" v-bind="field">
    <select v-model="selected" class="input" v-bind="{ ...control, ...$attrs }">
      <slot />
      <option v-for="option in toOptionList(options)" :key="String(option.value)" :value="option.value">
        {{ option.label }}
      </option>
    </select>
  </FormField>
</template>
