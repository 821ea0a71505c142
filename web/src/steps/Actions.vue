<script setup lang="ts">
import { computed } from 'vue'
import KeyCap from '../ui/KeyCap.vue'
import { formOf, usualStep, type View } from './form'
import { ActionForm } from './lazyForm'
import { t } from './words'

/** What its reader may do with a case or an order now, and the form of the step that was chosen; `keys` open some of them. */
const props = defineProps<{ view: View; without?: string[]; keys?: Record<string, string> }>()
const chosen = defineModel<string>({ default: '' })
const emit = defineEmits<{ done: [receipt: unknown] }>()

/** These are offered beside the thing that they are about. */
const ELSEWHERE = ['remove_evidence', 'release_picture', 'withdraw_picture']
const steps = computed(() =>
  (props.view.actions ?? [])
    .map(({ step }) => step)
    .filter(step => formOf(step) && !ELSEWHERE.includes(step) && !props.without?.includes(step)),
)
const usual = computed(() => usualStep(props.view))
const ordered = computed(() =>
  [...steps.value].sort((one, other) => Number(other === usual.value) - Number(one === usual.value)),
)

function finish(receipt: unknown) {
  chosen.value = ''
  emit('done', receipt)
}
</script>

<template>
  <ActionForm v-if="steps.includes(chosen)" :key="chosen" :view="view" :step="chosen" @done="finish" @cancel="chosen = ''" />
  <div v-else-if="steps.length" class="actions">
    <button v-for="step in ordered" :key="step" type="button" class="button" :class="{ main: step === usual }" @click="chosen = step">{{ t.steps[step] }} <KeyCap v-if="keys?.[step]" :of="keys[step]!" /></button>
  </div>
</template>

<style scoped>
.actions {
  display: grid;
  gap: var(--gap-2);
  grid-template-columns: 1fr 1fr;
}
.button {
  padding-inline: var(--gap-2);
}
.main,
.button:only-child {
  grid-column: 1 / -1;
}
</style>
