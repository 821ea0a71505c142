<script setup lang="ts">
import { t } from '../handling/words'

/** Phrases for those who cannot type: a tap adds one to the text, and another tap takes it out. */
defineProps<{ phrases: string[] }>()
const text = defineModel<string>({ required: true })

const isSelected = (phrase: string): boolean => text.value.includes(t.sentence(phrase))

function toggle(phrase: string) {
  const sentence = t.sentence(phrase)
  const textWithSeparator = text.value.replace(/[^。\s]$/, '$& ')
  text.value = isSelected(phrase) ? text.value.replace(sentence, '') : textWithSeparator + sentence
}
</script>

<template>
  <div class="wrap">
    <button
      v-for="phrase in phrases"
      :key="phrase"
      type="button"
      class="button"
      :aria-pressed="isSelected(phrase)"
      @click="toggle(phrase)"
    >
      {{ phrase }}
    </button>
  </div>
</template>

<style scoped>
.button {
  flex: 1 1 auto;
  padding-inline: var(--gap-2);
  font-weight: 400;
}
.button[aria-pressed='true'] {
  border-color: var(--river);
  background: var(--river-pale);
  color: var(--river-deep);
}
</style>
