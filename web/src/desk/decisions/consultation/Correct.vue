<script setup lang="ts">
import { reactive, ref } from 'vue'
import { useAction } from '../../../api/action'
import { api } from '../../../api/client'
import { CorrectSmallHearingLimits as limits } from '../../../api/lengths'
import { url } from '../../../api/routes'
import type { ConsultationView, SmallHearingView } from '../../../api/types'
import { isConsultation } from '../../../decisions/courtyard/matters'
import { toLocalMinute, toTimestamp } from '../../../time/calendar'
import ErrorMessage from '../../../ui/ErrorMessage.vue'
import NumberWarning from './NumberWarning.vue'
import PlacesField from './PlacesField.vue'
import { t } from './words'

/** Correct, end or cancel a consultation or a small hearing, with a reason that everybody reads. */
const { matter, step } = defineProps<{
  matter: ConsultationView | SmallHearingView
  step: 'correct' | 'end' | 'cancel'
}>()
const emit = defineEmits<{ done: [] }>()
const form = reactive({ title: matter.title, text: matter.text, reason: '', erase_earlier: false })
const at = ref(toLocalMinute(Date.parse(isConsultation(matter) ? matter.closes_at : matter.held_at)))
const venue = ref(!isConsultation(matter) ? matter.venue : '')
const invited = matter.places.map(({ code }) => code)
const places = ref(invited)
const sending = useAction()

async function change(): Promise<unknown> {
  const [why, moment] = [{ reason: form.reason }, toTimestamp(step === 'end' ? toLocalMinute() : at.value)]
  if (isConsultation(matter))
    return step === 'cancel'
      ? api.post(url('/consultations/{consultation_id}/cancellation', matter), why)
      : api.post(url('/consultations/{consultation_id}/corrections', matter), { ...form, closes_at: moment })
  if (!places.value.length) throw new Error(t.needsPlaces)
  return step === 'cancel'
    ? api.post(url('/small-hearings/{small_hearing_id}/cancellation', matter), why)
    : api.post(url('/small-hearings/{small_hearing_id}/corrections', matter), {
        ...form,
        held_at: moment,
        venue: venue.value,
        ...(places.value.join() !== invited.join() && { places: places.value }),
      })
}
</script>

<template>
  <form class="stack" @submit.prevent="sending.run(() => change().then(() => emit('done')))">
    <template v-if="step === 'correct'">
      <label class="field"><span class="label">{{ t.about }}</span><input v-model="form.title" class="input" required v-bind="limits.title"></label>
      <label class="field"><span class="label">{{ t.text }}</span><textarea v-model="form.text" class="input" v-bind="limits.text" /></label>
      <p v-if="isConsultation(matter)" class="soft">{{ t.fixedOnceAsked }}</p>
      <PlacesField v-else v-model="places" :earlier="matter.places" />
      <label v-if="!isConsultation(matter)" class="field"><span class="label">{{ t.venue }}</span><input v-model="venue" class="input" required v-bind="limits.venue"></label>
      <label class="field"><span class="label">{{ !isConsultation(matter) ? t.when : t.until }}</span><input v-model="at" class="input" type="datetime-local" required></label>
    </template>
    <label class="field"><span class="label">{{ t.reason }}</span><input v-model="form.reason" class="input" required v-bind="limits.reason"></label>
    <label v-if="step === 'correct'"><input v-model="form.erase_earlier" type="checkbox"> {{ t.eraseEarlier }}</label>
    <NumberWarning :texts="[form.title, form.text, venue, form.reason]" />
    <ErrorMessage :error="sending.error" />
    <button class="button main" :disabled="sending.busy">{{ t.publish }}</button>
  </form>
</template>
