<script setup lang="ts">
import { computed } from 'vue'
import { useAction } from '../../api/action'
import { api } from '../../api/client'
import { url } from '../../api/routes'
import { useSearch } from '../../api/search'
import CallBack from '../../case/calls/CallBack.vue'
import { t } from '../../case/calls/words'
import { formatDateTime } from '../../time/format'
import ErrorMessage from '../../ui/ErrorMessage.vue'

/** Answered questions that match a search. A wrong answer can be withdrawn, but stays on record. */
const props = defineProps<{ search: string }>()
const results = useSearch(
  () => props.search,
  q => api.post('/questions/search', { q }),
)
const questions = computed(() => results.data.value?.items ?? [])
const withdrawing = useAction()
const withdraw = (id: string) =>
  withdrawing.run(async () => {
    if (!confirm(t.withdrawSure)) return
    await api.post(url('/questions/{question_id}/withdrawal', { question_id: id }), {})
    await results.refresh()
  })
defineExpose({ hasResults: computed(() => questions.value.length > 0) })
const revealPhone = (question_id: string) => api.post(url('/questions/{question_id}/contact', { question_id }))
</script>

<template>
  <section v-if="questions.length || results.error.value">
    <h3>{{ t.questions }}</h3>
    <ul>
      <li v-for="question in questions" :key="question.question_id">
        <p>{{ question.text }}</p>
        <p class="soft">{{ t.answered(question.answer) }}</p>
        <p class="soft">
          {{
            [formatDateTime(question.at), question.withdrawn_at ? t.withdrawn : question.shared && t.isShared]
              .filter(Boolean)
              .join(' · ')
          }}
          <button
            v-if="!question.withdrawn_at"
            type="button"
            class="button plain"
            @click="withdraw(question.question_id)"
          >
            {{ t.withdraw }}
          </button>
        </p>
        <CallBack v-if="question.withdrawn_at" :label="t.ringBack" :reveal="() => revealPhone(question.question_id)" />
        <p v-if="question.withdrawn_at">
          <a href="/desk/window">{{ t.answerAnew }}</a>
        </p>
      </li>
    </ul>
    <ErrorMessage :error="withdrawing.error || results.error.value" />
  </section>
</template>

<style scoped>
li {
  padding: var(--gap-2) 0;
  border-top: 1px solid var(--line);
  overflow-wrap: anywhere;
}
</style>
