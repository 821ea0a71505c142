<script setup lang="ts">
import { onBeforeUnmount, ref } from 'vue'
import { canReadAloud } from '../lib/capabilities'
import { inChinese, words } from '../words/words'

/** Reads a text aloud, where the device has a voice. */
const props = defineProps<{ text: string; label?: string }>()
const speaking = ref(false)

function toggle() {
  speechSynthesis.cancel()
  speaking.value = !speaking.value
  if (!speaking.value) return
  const utterance = new SpeechSynthesisUtterance(props.text)
  utterance.lang = inChinese() ? 'zh-CN' : 'en'
  utterance.rate = 0.9
  utterance.onend = utterance.onerror = () => (speaking.value = false)
  speechSynthesis.speak(utterance)
}

onBeforeUnmount(() => canReadAloud && speechSynthesis.cancel())
</script>

<template>
  <button v-if="canReadAloud" type="button" class="button" :aria-pressed="speaking" @click="toggle">
    <svg viewBox="0 0 24 24" width="20" height="20" aria-hidden="true">
      <path d="M4 10v4h4l5 4V6l-5 4ZM16 9a4 4 0 0 1 0 6M18.5 6.5a8 8 0 0 1 0 11" />
    </svg>
    {{ speaking ? words.stopReading : (label ?? words.readAloud) }}
  </button>
</template>

<style scoped>
svg {
  fill: none;
  stroke: currentColor;
  stroke-linecap: round;
  stroke-linejoin: round;
  stroke-width: 2;
}
</style>
