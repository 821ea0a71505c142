<script setup lang="ts">
import { api } from '../../api/client'
import { FindAnswersLimits } from '../../api/lengths'
import { useSearch } from '../../api/search'
import { formatFullDate } from '../../time/format'
import { t } from './words'

/** The district's answers that fit what is being typed. */
const props = defineProps<{ text: string }>()
const emit = defineEmits<{ chosen: [answer: string] }>()
const PAUSE_MS = 400
const { answer: found } = useSearch(
  () => props.text.trim().slice(0, FindAnswersLimits.text.maxlength),
  text => api.post('/answers/search', { text }),
  PAUSE_MS,
)
</script>

<template>
  <section v-if="found?.items.length" aria-live="polite">
    <h3>{{ t.answers }}</h3>
    <ul>
      <li v-for="each in found.items" :key="each.answer">
        <p class="soft">{{ each.at ? [each.question, formatFullDate(each.at)].join(' · ') : t.readyText }}</p>
        <p>{{ each.answer }}</p>
        <button type="button" class="button" @click="emit('chosen', each.answer)">{{ t.useAnswer }}</button>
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
