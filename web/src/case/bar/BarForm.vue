<script setup lang="ts">
import { nextTick, onMounted, onUnmounted, ref, watch } from 'vue'
import { useBar } from './bar'

// Shows a form in place of the buttons of the case's bar, or leaves it where it is on a phone.

const bar = useBar()
const element = ref<HTMLElement>()
if (bar) {
  onMounted(() => bar.openForms.value++)
  const opener = document.activeElement as HTMLElement | null
  onUnmounted(async () => {
    bar.openForms.value--
    await nextTick()
    if (document.activeElement === document.body) opener?.focus({ preventScroll: true })
  })
}
// Move the focus into the form, because the button that opened it gets hidden.
watch(
  element,
  area => {
    if (area && !area.contains(document.activeElement))
      (area.querySelector<HTMLElement>('input, textarea, select') ?? area).focus()
  },
  { flush: 'post' },
)

/** The send button appears where the button that opened the form was, so a double click would send it unread. */
function ignoreDoubleClick(event: MouseEvent) {
  if (event.detail > 1 && (event.target as Element).closest('.form-buttons')) event.preventDefault()
}
</script>

<template>
  <slot v-if="!bar" />
  <Teleport v-else-if="bar.formArea.value" :to="bar.formArea.value">
    <div ref="element" class="bar-form" tabindex="-1" @click.capture="ignoreDoubleClick"><slot /></div>
  </Teleport>
</template>
