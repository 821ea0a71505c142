<script setup lang="ts">
import { onMounted, onUnmounted, ref, watch } from 'vue'
import { useBar } from './bar'

// Shows a form in place of the buttons of the case's bar, or leaves it where it is on a phone.

const bar = useBar()
const element = ref<HTMLElement>()
if (bar) {
  onMounted(() => bar.openForms.value++)
  onUnmounted(() => bar.openForms.value--)
}
// The button that opened the form is hidden, and must not take the focus with it.
watch(
  element,
  area => {
    if (area && !area.contains(document.activeElement))
      (area.querySelector<HTMLElement>('input, textarea, select') ?? area).focus()
  },
  { flush: 'post' },
)
</script>

<template>
  <slot v-if="!bar" />
  <Teleport v-else-if="bar.formArea.value" :to="bar.formArea.value">
    <div ref="element" class="bar-form" tabindex="-1"><slot /></div>
  </Teleport>
</template>
