<script setup lang="ts">
import { api } from '../../api/client'
import { FindAnswersLimits } from '../../api/lengths'
import { useSearch } from '../../api/search'
import { formatFullDate } from '../../time/format'
import { t } from './words'

/** Suggests earlier answers that match the text being typed. */
const props = defineProps<{ text: string }>()
const emit = defineEmits<{ chosen: [answer: string] }>()
const DEBOUNCE_MS = 400
const { data: suggestions } = useSearch(
  () => props.text.trim().slice(0, FindAnswersLimits.text.maxlength),
  text => api.post('/answers/search', { text }),
  DEBOUNCE_MS,
)
</script>

<template>
  <section v-if="suggestions?.items.length" aria-live="polite">
    <h3>{{ t.answers }}</h3>
    <ul>
      <li v-for="suggestion in suggestions.items" :key="suggestion.answer">
        <p class="soft">
          {{ suggestion.at ? [suggestion.question, formatFullDate(suggestion.at)].join(' · ') : t.readyText }}
        </p>
        <p>{{ suggestion.answer }}</p>
        <button type="button" class="button" @click="emit('chosen', suggestion.answer)">{{ t.useAnswer }}</button>
      </li>
    </ul>
  </section>
</template>

<style scoped>
li {
  display: grid;
  justify-items: start;
  gap: var(--gap-1);
  padding: var(--gap-2) 0;
  border-top: 1px solid var(--line);
  overflow-wrap: anywhere;
  white-space: pre-wrap;
}
</style>
