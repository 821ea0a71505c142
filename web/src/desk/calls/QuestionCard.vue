<script setup lang="ts">
import { computed, ref } from 'vue'
import { useAction } from '../../api/action'
import { api } from '../../api/client'
import { url } from '../../api/routes'
import type { AnsweredQuestion } from '../../api/types'
import CallBack from '../../case/calls/CallBack.vue'
import { t } from '../../case/calls/words'
import { formatDateTime } from '../../time/format'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import MetaLine from '../../ui/MetaLine.vue'
import Tag from '../../ui/Tag.vue'

/** An answered question. A wrong answer can be withdrawn, but stays on record. */
const props = defineProps<{ question: AnsweredQuestion }>()
const emit = defineEmits<{ changed: [] }>()
const wasWithdrawnHere = ref(false)
const isWithdrawn = computed(() => wasWithdrawnHere.value || !!props.question.withdrawn_at)
const withdrawing = useAction()
const withdraw = () =>
  withdrawing.run(async () => {
    if (!confirm(t.withdrawSure)) return
    await api.post(url('/questions/{question_id}/withdrawal', { question_id: props.question.question_id }), {})
    wasWithdrawnHere.value = true
    emit('changed')
  })
const revealPhone = () => api.post(url('/questions/{question_id}/contact', { question_id: props.question.question_id }))
</script>

<template>
  <div class="question">
    <p>{{ question.text }}</p>
    <p class="soft">{{ t.answered(question.answer) }}</p>
    <p class="wrap">
      <MetaLine :parts="[formatDateTime(question.at), !isWithdrawn && question.shared && t.isShared]" />
      <Tag v-if="isWithdrawn">{{ t.withdrawn }}</Tag>
      <button v-else type="button" class="button plain" @click="withdraw">{{ t.withdraw }}</button>
    </p>
    <template v-if="isWithdrawn">
      <CallBack :label="t.ringBack" :reveal="revealPhone" />
      <a href="/desk/window">{{ t.answerAnew }}</a>
    </template>
    <ErrorMessage :error="withdrawing.error" />
  </div>
</template>

<style scoped>
.question {
  display: grid;
  justify-items: start;
  gap: var(--gap-1);
  overflow-wrap: anywhere;
}
</style>
