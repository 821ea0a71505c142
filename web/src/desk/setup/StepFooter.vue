<script setup lang="ts">
import { ChevronRight } from '@lucide/vue'
import { useAction } from '../../api/action'
import { api } from '../../api/client'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import { isTickable, type Progress, type Step, type TickableStep } from './steps'
import { t } from './words'

/** Leads to the next step, and lets the operator tick off a step that is not detected as done. */
const props = defineProps<{
  progress: Progress
  next: Step | null
  unsaved: boolean
  refresh: () => Promise<unknown>
}>()
const emit = defineEmits<{ open: [step: string] }>()
const sending = useAction()

const setTicked = (step: TickableStep, ticked: boolean) =>
  sending.run(async () => {
    await api.post('/setup/ticks', { step, ticked })
    await props.refresh()
    if (ticked) emit('open', props.next ?? '')
  })
</script>

<template>
  <footer class="unprinted">
    <slot />
    <ErrorMessage :error="sending.error" />
    <p v-if="unsaved" role="status">{{ t.unsaved }}</p>
    <div v-else class="wrap">
      <button v-if="progress.isDone" type="button" class="button" @click="emit('open', next ?? '')">
        {{ next ? t.next(t.names[next]) : t.overview }}
        <ChevronRight />
      </button>
      <button
        v-if="isTickable(progress.step) && !progress.isDetected"
        type="button"
        class="button"
        :disabled="sending.busy"
        @click="setTicked(progress.step, !progress.isDone)"
      >
        {{ progress.isDone ? t.untick : t.ticks[progress.step] }}
      </button>
    </div>
  </footer>
</template>

<style scoped>
footer {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: var(--gap-2) var(--gap-4);
  max-height: 40vh;
  padding: var(--gap-3) var(--pad);
  overflow: auto;
  border-top: 1px solid var(--line);
}
footer > :last-child {
  margin-left: auto;
}
</style>
