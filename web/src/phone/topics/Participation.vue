<script setup lang="ts">
import { computed } from 'vue'
import { useAction } from '../../api/action'
import { api } from '../../api/client'
import { SignMinutesLimits } from '../../api/lengths'
import { url } from '../../api/routes'
import type { HearingView, RegisterForHearing, Registrations, RegistrationView, SpeechView } from '../../api/types'
import { isOpenTo } from '../../decisions/actions'
import { t } from '../../decisions/topics/words'
import AppForm from '../../forms/AppForm.vue'
import ChoiceField from '../../forms/ChoiceField.vue'
import { useForm } from '../../forms/form'
import TextField from '../../forms/TextField.vue'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import MaterialUpload from './MaterialUpload.vue'

/** A resident's actions at a hearing: register, ask to speak, submit material and sign the minutes. */
const props = defineProps<{
  hearing: HearingView
  registration: RegistrationView | null
  minutes: Pick<Registrations, 'minutes' | 'minutes_sha256'>
}>()
const emit = defineEmits<{ changed: [] }>()
const { hearing_id } = props.hearing
const registerForm = useForm<Partial<RegisterForHearing>>({ draft: false, initial: {} })
const refusalForm = useForm({ draft: `minutes-refusal ${hearing_id}`, initial: { reason: '' } })
const sending = useAction()

const registrant = computed(() => ({ registration_id: props.registration!.registration_id }))
const signature = computed(() => ({ ...registrant.value, minutes_sha256: props.minutes.minutes_sha256 ?? null }))
const unfinishedSpeeches = computed(() => props.hearing.speeches.filter(speech => !speech.ended_at))
const isMine = (speech: SpeechView) => speech.seat === props.registration?.seat
const queuePosition = computed(() => unfinishedSpeeches.value.filter(speech => !speech.started_at).findIndex(isMine))
const isSpeaking = computed(() => unfinishedSpeeches.value.some(speech => speech.started_at && isMine(speech)))
const isPanelDrawn = computed(() => props.hearing.panel > 0)

const signaturesUrl = url('/hearings/{hearing_id}/signatures', { hearing_id })
const reload = () => emit('changed')
const runAndReload = (action: () => Promise<unknown>) => sending.run(action).then(reload)

function register() {
  const body = registerForm.values as RegisterForHearing
  return registerForm.post(url('/hearings/{hearing_id}/registrations', { hearing_id }), body).finally(reload)
}
function withdraw() {
  const ids = { hearing_id, ...registrant.value }
  return api.post(url('/hearings/{hearing_id}/registrations/{registration_id}/withdrawal', ids), {})
}
const requestFloor = () => api.post(url('/hearings/{hearing_id}/floor/requests', { hearing_id }), registrant.value)
const sign = () => api.post(signaturesUrl, { ...signature.value, signs: true })
const refuseToSign = () =>
  refusalForm.post(signaturesUrl, { ...signature.value, ...refusalForm.values, signs: false }).finally(reload)
</script>

<template>
  <AppForm
    v-if="!registration && isOpenTo(hearing, 'register')"
    class="card"
    :form="registerForm"
    :action="register"
    :submit-label="t.register"
  >
    <h2>{{ t.register }}</h2>
    <p>{{ hearing.automatic ? t.registerAll : t.registerHow }} {{ t.nameIsSeen }}</p>
    <p class="soft">{{ t.registered(hearing.registered, hearing.seats) }}</p>
    <ChoiceField
      v-model="registerForm.values.capacity"
      name="capacity"
      :label="t.capacity"
      :options="t.ownCapacities"
      required
    />
    <ChoiceField v-model="registerForm.values.side" name="side" :label="t.side" :options="t.sides" required />
  </AppForm>
  <section v-else-if="registration" class="card" aria-live="polite">
    <h2 v-if="registration.seat">{{ t.seat(registration.seat) }}</h2>
    <h2 v-else>{{ isPanelDrawn ? t.notDrawn : t.isRegistered }}</h2>
    <p v-if="!registration.present && (registration.seat || !isPanelDrawn)">{{ t.checkInHow }}</p>
    <button
      v-if="isOpenTo(hearing, 'withdraw')"
      type="button"
      class="button"
      :disabled="sending.busy"
      @click="runAndReload(withdraw)"
    >
      {{ t.withdraw }}
    </button>
    <template v-if="registration.present && hearing.state === 'open'">
      <p v-if="isSpeaking">
        <strong>{{ t.speaks }}</strong>
      </p>
      <p v-else-if="queuePosition >= 0">{{ t.waits(queuePosition) }}</p>
      <button v-else type="button" class="button main" :disabled="sending.busy" @click="runAndReload(requestFloor)">
        {{ t.askFloor }}
      </button>
      <MaterialUpload :hearing="hearing" />
    </template>
    <p v-if="registration.signed !== null && registration.on_paper">{{ t.signedOnPaper }}</p>
    <p v-else-if="registration.signed !== null">{{ registration.signed ? t.signed : t.refused }}</p>
    <template v-if="registration.present && hearing.state === 'closed'">
      <p v-if="registration.signed === null">{{ minutes.minutes ? t.signHow : t.noMinutes }}</p>
      <section v-if="minutes.minutes">
        <h3>{{ t.minutes }}</h3>
        <p class="user-text">{{ minutes.minutes }}</p>
      </section>
    </template>
    <template
      v-if="minutes.minutes && hearing.state === 'closed' && (registration.signed === null || registration.on_paper)"
    >
      <button
        type="button"
        class="button main"
        :disabled="sending.busy || refusalForm.busy"
        @click="runAndReload(sign)"
      >
        {{ t.sign }}
      </button>
      <AppForm :form="refusalForm" :action="refuseToSign" :submit-label="t.hand" :disabled="sending.busy" secondary>
        <TextField
          id="reason"
          v-model="refusalForm.values.reason"
          name="reason"
          :label="t.refuse"
          rows="2"
          required
          v-bind="SignMinutesLimits.reason"
          :placeholder="t.refuseHow"
        />
      </AppForm>
    </template>
    <ErrorMessage :error="sending.error" />
  </section>
</template>
