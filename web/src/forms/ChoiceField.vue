<script setup lang="ts" generic="Value">
import { toOptionList, type FieldProps, type Options } from './field'
import FormField from './FormField.vue'

defineOptions({ inheritAttrs: false })
/** A few options as a row of buttons, or as a `list`. If the model is an array, several can be chosen. */
const { options, list, ...field } = defineProps<FieldProps & { options: Options<unknown>; list?: boolean }>()
const selected = defineModel<Value>({ required: true })
</script>

<template>
  <FormField v-slot="{ control }" v-bind="field" group>
    <div :class="{ wrap: !list }">
      <label v-for="option in toOptionList(options)" :key="String(option.value)" :class="list ? 'tick' : 'chip'">
        <input
          v-model="selected"
          :type="Array.isArray(selected) ? 'checkbox' : 'radio'"
          :name="control.id"
          :value="option.value"
          :class="{ unseen: !list }"
          :aria-describedby="control['aria-describedby']"
          v-bind="$attrs"
        />
        <span :class="{ button: !list }">{{ option.label }}</span>
      </label>
    </div>
    <slot />
  </FormField>
</template>
