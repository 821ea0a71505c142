<script setup lang="ts">
import { computed, ref } from 'vue'
import { read } from '../../api/answers'
import { ReportCaseLimits } from '../../api/lengths'
import { url } from '../../api/routes'
import { draft } from '../../outbox/draft'
import { entries, keep } from '../../outbox/outbox'
import { inChinese, words } from '../../words/words'
import { PLACE_LABELS, t } from '../handling/words'

/** Asks where a danger is, once its report has arrived without an address. The answer is added to the report. */
const props = defineProps<{ of: string }>()

const isPlace = (text: unknown): boolean => PLACE_LABELS.some(label => String(text).startsWith(label))

const form = draft(`place ${props.of}`, { place: '' }, [])
const { fields } = form
const fault = ref('')
const timeline = read(() => url('/cases/{case_id}/timeline', { case_id: props.of })).answer
const isTold = computed(
  () =>
    timeline.value?.entries.some(({ detail }) => isPlace(detail.text)) ||
    entries.value.some(({ caseId, body }) => caseId === props.of && isPlace(body.text)),
)

async function submit() {
  const place = fields.value.place.trim()
  fault.value = place ? '' : words.needsWords
  if (!place) return
  const text = PLACE_LABELS[inChinese() ? 0 : 1] + place
  const path = url('/cases/{case_id}/additions', { case_id: props.of })
  await keep({ kind: 'answer', path, title: text, caseId: props.of, body: { text } })
  form.clear()
}
</script>

<template>
  <form v-if="!isTold" class="where" novalidate @submit.prevent="submit">
    <div class="field">
      <label for="where">{{ t.whereExactly }}</label>
      <p id="where-how" class="soft">{{ t.whereHow }}</p>
      <input id="where" v-model="fields.place" class="input" v-bind="ReportCaseLimits.address" aria-describedby="where-how">
    </div>
    <p v-if="fault" class="fault" role="alert">{{ fault }}</p>
    <button class="button">{{ t.tellPlace }}</button>
  </form>
</template>

<style scoped>
.where {
  display: grid;
  gap: var(--gap-2);
  padding: var(--gap-3);
  border: 2px solid var(--seal);
  border-radius: var(--round);
  background: var(--paper);
  grid-template-columns: minmax(0, 1fr);
}
</style>
