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

/** Questions that were answered on the spot, by words or phone. A wrong one is marked, and stays on record. */
const props = defineProps<{ search: string }>()
const found = useSearch(
  () => props.search,
  q => api.post('/questions/search', { q }),
)
const items = computed(() => found.answer.value?.items ?? [])
const sending = useAction()
const withdraw = (id: string) =>
  sending.run(async () => {
    if (!confirm(t.withdrawSure)) return
    await api.post(url('/questions/{question_id}/withdrawal', { question_id: id }), {})
    await found.refresh()
  })
defineExpose({ hasFound: computed(() => items.value.length > 0) })
const phoneOf = (question_id: string) => api.post(url('/questions/{question_id}/contact', { question_id }))
</script>

<template>
  <section v-if="items.length || found.fault.value">
    <h3>{{ t.questions }}</h3>
    <ul>
      <li v-for="each in items" :key="each.question_id">
        <p>{{ each.text }}</p>
        <p class="soft">{{ t.answered(each.answer) }}</p>
        <p class="soft">
          {{ [formatDateTime(each.at), each.withdrawn_at ? t.withdrawn : each.shared && t.isShared].filter(Boolean).join(' · ') }}
          <button v-if="!each.withdrawn_at" type="button" class="button plain" @click="withdraw(each.question_id)">{{ t.withdraw }}</button>
        </p>
        <CallBack v-if="each.withdrawn_at" :label="t.ringBack" :reveal="() => phoneOf(each.question_id)" />
        <p v-if="each.withdrawn_at"><a href="/desk/window">{{ t.answerAnew }}</a></p>
      </li>
    </ul>
    <ErrorMessage :error="sending.error || found.fault.value" />
  </section>
</template>

<style scoped>
li {
  padding: var(--gap-2) 0;
  border-top: 1px solid var(--line);
  overflow-wrap: anywhere;
}
</style>
