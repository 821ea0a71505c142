<script setup lang="ts">
import { computed, defineAsyncComponent, ref } from 'vue'
import { read } from '../../api/answers'
import { ReportCaseLimits } from '../../api/lengths'
import { url } from '../../api/routes'
import { draft } from '../../forms/legacyDraft'
import { filesInProgress } from '../../media/progress'
import { entries, enqueue } from '../../outbox/outbox'
import { account, hasRole } from '../../session/session'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import { inChinese, nameOf, words } from '../../words/words'
import { PLACE_LABELS, t } from '../handling/words'

/** Asks where a danger is, once its report has arrived without an address. A typed answer becomes the address. */
const props = defineProps<{ of: string; isMissing: boolean }>()

const Recorder = defineAsyncComponent(() => import('../../media/voice/Recorder.vue'))

const isPlace = (text: unknown): boolean => PLACE_LABELS.some(label => String(text).startsWith(label))

const form = draft(`place ${props.of}`, { place: '' }, ['sounds'])
const { fields, shots } = form
const fault = ref('')
const told = ref('')
const timeline = read(() => url('/cases/{case_id}/timeline', { case_id: props.of })).answer
const home = hasRole('resident') && !account.value?.guest ? read(() => '/me/home', { isPrivate: true }).answer : null
const flat = computed(() => home?.value?.items[1])
const kept = computed(() =>
  entries.value.filter(({ caseId, state, body }) => caseId === props.of && state !== 'refused' && isPlace(body.text)),
)
const isTold = computed(() => kept.value.length || timeline.value?.entries.some(({ detail }) => isPlace(detail.text)))
const isUnsent = computed(() => kept.value.some(({ state }) => state !== 'arrived'))

function sendHome() {
  fields.value.place = nameOf(flat.value)
  return submit()
}

async function submit() {
  const evidence = shots.value.sounds!
  const place = fields.value.place.trim() || (evidence.length ? t.inRecording : '')
  fault.value = place ? '' : t.needsPlace
  if (!place) return
  const text = PLACE_LABELS[inChinese() ? 0 : 1] + place
  const path = url('/cases/{case_id}/additions', { case_id: props.of })
  await enqueue({
    kind: 'answer',
    path,
    title: text,
    caseId: props.of,
    body: { text },
    shots: { evidence },
    draft: form,
  })
  told.value = place
}
</script>

<template>
  <form v-if="isMissing && !isTold" class="where" novalidate @submit.prevent="submit">
    <div class="field">
      <label for="where">{{ t.whereExactly }}</label>
      <p id="where-how" class="soft">{{ t.whereHow }}</p>
      <button v-if="flat && !fields.place" type="button" class="button" @click="sendHome">{{ words.atHome }}</button>
      <input id="where" v-model="fields.place" class="input" v-bind="ReportCaseLimits.address" aria-describedby="where-how">
    </div>
    <Recorder v-model="shots.sounds!" />
    <ErrorMessage :error="fault" />
    <button class="button" :disabled="filesInProgress > 0">{{ t.tellPlace }}</button>
  </form>
  <p v-else-if="told" class="card" role="status">{{ (isUnsent ? t.placeUnsent : t.placeNoted)(told) }}</p>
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
