<script setup lang="ts">
import { useAction } from '../api/action'
import { canPrint } from '../lib/capabilities'
import ErrorMessage from '../ui/ErrorMessage.vue'
import { printPage } from './print'

/** Prints the current page after `prepare`. For a separate sheet, use `PrintOut`. */
defineOptions({ inheritAttrs: false })
const props = defineProps<{ prepare?: (() => unknown) | undefined }>()
const printing = useAction()

async function prepareAndPrint(): Promise<void> {
  await props.prepare?.()
  await printPage()
}
</script>

<template>
  <button
    v-if="canPrint"
    type="button"
    class="button unprinted"
    :disabled="printing.busy"
    v-bind="$attrs"
    @click="printing.run(prepareAndPrint)"
  >
    <slot />
  </button>
  <ErrorMessage :error="printing.error" />
</template>
