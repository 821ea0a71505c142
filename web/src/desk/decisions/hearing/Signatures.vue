<script setup lang="ts">
import { computed } from 'vue'
import { useAction } from '../../../api/action'
import { api } from '../../../api/client'
import { SignMinutesLimits } from '../../../api/lengths'
import { url } from '../../../api/routes'
import type { HearingView, SignMinutes } from '../../../api/types'
import DepartureTag from '../../../decisions/departures/DepartureTag.vue'
import AppForm from '../../../forms/AppForm.vue'
import { useForm } from '../../../forms/form'
import TextField from '../../../forms/TextField.vue'
import ErrorMessage from '../../../ui/ErrorMessage.vue'
import type { Participant, Participants } from './participants'
import { signatureLabel, t } from './words'

/** The minutes, and who has signed them. Staff record a signature on paper, a refusal, or that somebody has left. */
const props = defineProps<{
  hearing: HearingView
  panel: Participant[]
  minutes: NonNullable<Participants['minutes']>
}>()
const emit = defineEmits<{ changed: [] }>()
const refusalForm = useForm({
  draft: `recorded-refusal ${props.hearing.hearing_id}`,
  initial: { registrationId: '', reason: '' },
})
const refusal = refusalForm.values
const sending = useAction({ concurrent: true })
const attendees = computed(() => props.panel.filter(person => person.present))

async function postSignature(signature: SignMinutes, post = api.post) {
  const body = { ...signature, minutes_sha256: props.minutes.sha256 }
  await post(url('/hearings/{hearing_id}/signatures', props.hearing), body).finally(() => emit('changed'))
  if (refusal.registrationId === signature.registration_id) refusalForm.reset()
}

function recordSignature({ registration_id }: Participant) {
  const isLast = attendees.value.every(other => other.signed || other.registration_id === registration_id)
  if (isLast && props.hearing.automatic && !confirm(t.lastSignature)) return
  void sending.run(() => postSignature({ registration_id, signs: true, on_paper: true }))
}
const recordAbsence = ({ registration_id }: Participant) =>
  sending.run(() => postSignature({ registration_id, signs: false, absent: true }))
const recordRefusal = () =>
  postSignature({ registration_id: refusal.registrationId, signs: false, reason: refusal.reason }, refusalForm.post)
</script>

<template>
  <section class="participants" :aria-label="t.signatures">
    <h3>{{ t.signatures }}</h3>
    <p class="card text">{{ minutes.text }}</p>
    <p class="soft">{{ t.signaturesHow }}</p>
    <ErrorMessage :error="sending.error" />
    <ul>
      <li v-for="person in attendees" :key="person.registration_id">
        <span>
          {{ person.name }}
          <DepartureTag :departure="person.departure" />
          <span class="soft">{{ t.seat(person.seat!) }} {{ person.mark }}</span>
          {{ ' ' }}
          <strong>{{ signatureLabel(person) }}</strong>
        </span>
        <template v-if="person.signed === null || person.on_paper">
          <button
            v-if="!person.signed"
            type="button"
            class="button"
            :aria-label="`${person.name} ${t.signs}`"
            @click="recordSignature(person)"
          >
            {{ t.signs }}
          </button>
          <button
            v-if="!person.absent"
            type="button"
            class="button plain"
            :aria-label="`${person.name} ${t.hasLeft}`"
            @click="recordAbsence(person)"
          >
            {{ t.hasLeft }}
          </button>
          <button
            type="button"
            class="button plain"
            :aria-expanded="refusal.registrationId === person.registration_id"
            :aria-label="`${person.name} ${t.refuses}`"
            @click="refusal.registrationId = person.registration_id"
          >
            {{ t.refuses }}
          </button>
        </template>
        <AppForm
          v-if="refusal.registrationId === person.registration_id"
          class="inline"
          :form="refusalForm"
          :action="recordRefusal"
          :submit-label="t.refuses"
          secondary
          @cancel="refusal.registrationId = ''"
        >
          <TextField
            v-model="refusal.reason"
            name="reason"
            :label="t.why"
            hide-label
            :placeholder="t.why"
            v-bind="SignMinutesLimits.reason"
            required
          />
        </AppForm>
      </li>
    </ul>
  </section>
</template>
