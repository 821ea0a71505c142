<script setup lang="ts">
import { computed } from 'vue'
import { api } from '../../api/client'
import { useSearch } from '../../api/search'
import { t } from '../../case/calls/words'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import QuestionCard from './QuestionCard.vue'

/** The answered questions of the caller with a phone number. */
const props = defineProps<{ search: string }>()
const results = useSearch(
  () => props.search,
  q => api.post('/questions/search', { q }),
)
const questions = computed(() => results.data.value?.items ?? [])
defineExpose({ hasResults: computed(() => questions.value.length > 0) })
</script>

<template>
  <section v-if="questions.length || results.error.value">
    <h3>{{ t.questions }}</h3>
    <ul>
      <li v-for="question in questions" :key="question.question_id">
        <QuestionCard :question="question" @changed="results.refresh" />
      </li>
    </ul>
    <ErrorMessage :error="results.error.value" />
  </section>
</template>

<style scoped>
li {
  padding: var(--gap-2) 0;
}
li + li {
  border-top: 1px solid var(--hair);
}
</style>
