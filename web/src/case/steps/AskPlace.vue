<script setup lang="ts">
import { computed, defineAsyncComponent, onBeforeUnmount, ref, watchEffect } from 'vue'
import { ReportCaseLimits } from '../../api/lengths'
import { useQuery } from '../../api/query'
import { url } from '../../api/routes'
import AppForm from '../../forms/AppForm.vue'
import { useForm } from '../../forms/form'
import FormField from '../../forms/FormField.vue'
import { t as voiceWords } from '../../media/voice/words'
import { entries } from '../../outbox/outbox'
import { unseenSince } from '../../outbox/unseen'
import { account, hasRole } from '../../session/session'
import { inChinese, nameOf, words } from '../../words/words'
import { PLACE_LABELS, t } from '../handling/words'
import InPhoneBar from '../own/InPhoneBar.vue'

/** Asks where a danger is, once its report has arrived without an address. A typed answer becomes the address. */
const props = defineProps<{ of: string; isMissing: boolean }>()
/** Whether there is an answer to send. Its button then stands in the page's bar. */
const emit = defineEmits<{ filled: [isFilled: boolean] }>()

const Recorder = defineAsyncComponent(() => import('../../media/voice/Recorder.vue'))

const isPlaceAnswer = (text: unknown): boolean => PLACE_LABELS.some(label => String(text).startsWith(label))

const form = useForm({ draft: `place ${props.of}`, initial: { place: '' }, files: ['sounds'] })
const { values, files } = form
const submittedPlace = ref('')
const { data: timeline, at } = useQuery(() => url('/cases/{case_id}/timeline', { case_id: props.of }))
const home = hasRole('resident') && !account.value?.guest ? useQuery(() => '/me/home').data : null
const ownFlat = computed(() => home?.value?.items[1])
const queuedAnswers = computed(() =>
  entries.value.filter(
    ({ caseId, state, body }) => caseId === props.of && state !== 'refused' && isPlaceAnswer(body.text),
  ),
)
const isAnswered = computed(
  () =>
    queuedAnswers.value.length ||
    // The outbox erases the text of a delivered answer, so after a reload any such answer counts.
    unseenSince(at.value).some(({ caseId, kind, body }) => caseId === props.of && kind === 'answer' && !body.text) ||
    timeline.value?.entries.some(({ detail }) => isPlaceAnswer(detail.text)),
)
const isUnsent = computed(() => queuedAnswers.value.some(({ state }) => state !== 'arrived'))
const isAsked = computed(() => props.isMissing && !isAnswered.value)
const isFilled = computed(() => isAsked.value && !!(values.place.trim() || files.sounds.length))
watchEffect(() => emit('filled', isFilled.value))
onBeforeUnmount(() => emit('filled', false))

/** Browsers do not scroll to a field that the bar covers. */
const scrollToField = ({ target }: Event) => (target as Element).scrollIntoView({ block: 'nearest' })

function submitHomeAddress() {
  values.place = nameOf(ownFlat.value)
  return form.submit(submit)
}

async function submit() {
  const evidence = files.sounds
  const place = values.place.trim() || (evidence.length ? voiceWords.inRecording : '')
  if (!place) throw new Error(t.needsPlace)
  const text = PLACE_LABELS[inChinese() ? 0 : 1] + place
  const path = url('/cases/{case_id}/additions', { case_id: props.of })
  await form.enqueue({ kind: 'answer', path, title: text, caseId: props.of, body: { text }, shots: { evidence } })
  submittedPlace.value = place
}
</script>

<template>
  <AppForm v-if="isAsked" id="place-form" class="where" :form="form" :action="submit">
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
        @click="scrollToField"
        @input="scrollToField"
      />
    </FormField>
    <Recorder v-model="files.sounds" />
    <template #buttons="{ disabled }">
      <InPhoneBar :stays="!isFilled">
        <button form="place-form" class="button main" :disabled="disabled">{{ t.tellPlace }}</button>
      </InPhoneBar>
    </template>
  </AppForm>
  <p v-else-if="submittedPlace" class="card" role="status">
    {{ (isUnsent ? t.placeUnsent : t.placeNoted)(submittedPlace) }}
  </p>
</template>

<style scoped>
.where input {
  scroll-margin-bottom: 9rem;
}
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
