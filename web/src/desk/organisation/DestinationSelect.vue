<script setup lang="ts">
import type { Option } from '../../forms/field'
import { t } from './words'

/** Chooses where a place, person or room goes in a reorganisation plan. */
defineProps<{ subject: string; defaultLabel: string; options: Option[] }>()
const choice = defineModel<string | undefined>({ default: '' })
</script>

<template>
  <select v-model="choice" class="input" :class="{ chosen: choice }" :aria-label="t.fate(subject)">
    <option value="">{{ defaultLabel }}</option>
    <option v-for="option in options" :key="option.value" :value="option.value">{{ option.label }}</option>
  </select>
</template>

<style scoped>
.wrap > select.input {
  width: 15rem;
}
.chosen {
  border-color: var(--river);
  background: var(--river-pale);
}
</style>
