<script setup lang="ts">
import type { Option } from '../../forms/field'
import { t } from './words'

/** What becomes of something in a plan; `none` names what happens without a choice. */
defineProps<{ of: string; none: string; options: Option[] }>()
const choice = defineModel<string | undefined>({ default: '' })
</script>

<template>
  <select v-model="choice" class="input" :class="{ chosen: choice }" :aria-label="t.fate(of)">
    <option value="">{{ none }}</option>
    <option v-for="each in options" :key="each.value" :value="each.value">{{ each.label }}</option>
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
