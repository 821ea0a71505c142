<script setup lang="ts">
import { computed } from 'vue'
import ActionMenu from '../ui/ActionMenu.vue'
import KeyCap from '../ui/KeyCap.vue'
import { ActionForm } from './lazyForm'
import { offeredSteps, RARE_STEPS, stepLabel } from './offered'
import { primaryStep, type StepSubject } from './schema'

/** Shows a button for each step that the user may take, or the form of the selected step. */
const props = defineProps<{
  view: StepSubject
  /** Steps to leave out. */
  without?: string[]
  /** Keyboard shortcuts to show, by step. */
  keys?: Record<string, string>
  /** The page's primary action is elsewhere. */
  secondary?: boolean
}>()
const selectedStep = defineModel<string>({ default: '' })
const emit = defineEmits<{ done: [receipt: unknown] }>()

const MAX_BUTTONS = 3

const steps = computed(() => offeredSteps(props.view).filter(step => !props.without?.includes(step)))
const primary = computed(() => primaryStep(props.view))
const menuSteps = computed(() => {
  const rareSteps = steps.value.filter(step => RARE_STEPS.includes(step))
  return steps.value.length > MAX_BUTTONS && rareSteps.length > 1 ? rareSteps : []
})
/** The steps outside the menu, the primary one first. */
const buttonSteps = computed(() =>
  steps.value
    .filter(step => !menuSteps.value.includes(step))
    .sort((a, b) => Number(b === primary.value) - Number(a === primary.value)),
)

function onDone(receipt: unknown) {
  selectedStep.value = ''
  emit('done', receipt)
}
</script>

<template>
  <ActionForm
    v-if="steps.includes(selectedStep)"
    :key="selectedStep"
    :view="view"
    :step="selectedStep"
    @done="onDone"
    @cancel="selectedStep = ''"
  />
  <div v-else-if="steps.length" class="actions">
    <button
      v-for="step in buttonSteps"
      :key="step"
      type="button"
      class="button"
      :class="{ main: step === primary && !secondary }"
      @click="selectedStep = step"
    >
      {{ stepLabel(view, step) }}
      <KeyCap v-if="keys?.[step]" :of="keys[step]!" />
    </button>
    <ActionMenu v-if="menuSteps.length" align-start>
      <button v-for="step in menuSteps" :key="step" type="button" class="button" @click="selectedStep = step">
        {{ stepLabel(view, step) }}
      </button>
    </ActionMenu>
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
.action-menu {
  justify-self: start;
}
.main,
.action-menu,
.button:only-child {
  grid-column: 1 / -1;
}
</style>
