<script setup lang="ts">
import { computed, defineAsyncComponent, ref } from 'vue'
import { ReportCaseLimits } from '../../api/lengths'
import { useQuery } from '../../api/query'
import { url } from '../../api/routes'
import AppForm from '../../forms/AppForm.vue'
import { useForm } from '../../forms/form'
import FormField from '../../forms/FormField.vue'
import { entries } from '../../outbox/outbox'
import { account, hasRole } from '../../session/session'
import { inChinese, nameOf, words } from '../../words/words'
import { PLACE_LABELS, t } from '../handling/words'

/** Asks where a danger is, once its report has arrived without an address. A typed answer becomes the address. */
const props = defineProps<{ of: string; isMissing: boolean }>()

const Recorder = defineAsyncComponent(() => import('../../media/voice/Recorder.vue'))

const isPlaceAnswer = (text: unknown): boolean => PLACE_LABELS.some(label => String(text).startsWith(label))

const form = useForm({ draft: `place ${props.of}`, initial: { place: '' }, files: ['sounds'] })
const { values, files } = form
const submittedPlace = ref('')
const timeline = useQuery(() => url('/cases/{case_id}/timeline', { case_id: props.of })).data
const home = hasRole('resident') && !account.value?.guest ? useQuery(() => '/me/home', { isPrivate: true }).data : null
const ownFlat = computed(() => home?.value?.items[1])
const queuedAnswers = computed(() =>
  entries.value.filter(
    ({ caseId, state, body }) => caseId === props.of && state !== 'refused' && isPlaceAnswer(body.text),
  ),
)
const isAnswered = computed(
  () => queuedAnswers.value.length || timeline.value?.entries.some(({ detail }) => isPlaceAnswer(detail.text)),
)
const isUnsent = computed(() => queuedAnswers.value.some(({ state }) => state !== 'arrived'))

function submitHomeAddress() {
  values.place = nameOf(ownFlat.value)
  return form.submit(submit)
}

async function submit() {
  const evidence = files.sounds
  const place = values.place.trim() || (evidence.length ? t.inRecording : '')
  if (!place) throw new Error(t.needsPlace)
  const text = PLACE_LABELS[inChinese() ? 0 : 1] + place
  const path = url('/cases/{case_id}/additions', { case_id: props.of })
  await form.enqueue({ kind: 'answer', path, title: text, caseId: props.of, body: { text }, shots: { evidence } })
  submittedPlace.value = place
}
</script>

<template>
  <AppForm v-if="isMissing && !isAnswered" class="where" :form="form" :action="submit" :submit-label="t.tellPlace">
    <FormField id="where" v-slot="{ control }" :label="t.whereExactly">
      <p id="where-how" class="soft">{{ t.whereHow }}</p>
      <button v-if="ownFlat && !values.place" type="button" class="button" @click="submitHomeAddress">
        {{ words.atHome }}
      </button>
      <input
        :id="control.id"
        v-model="values.place"
        class="input"
        v-bind="ReportCaseLimits.address"
        aria-describedby="where-how"
      />
    </FormField>
    <Recorder v-model="files.sounds" />
  </AppForm>
  <p v-else-if="submittedPlace" class="card" role="status">
    {{ (isUnsent ? t.placeUnsent : t.placeNoted)(submittedPlace) }}
  </p>
</template>

<style scoped>
.where {
  gap: var(--gap-2);
  padding: var(--gap-3);
  border: 2px solid var(--seal);
  border-radius: var(--round);
  background: var(--paper);
}
.where :deep(.form-buttons) {
  display: grid;
}
</style>
