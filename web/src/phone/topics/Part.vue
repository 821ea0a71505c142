<script setup lang="ts">
import { computed, ref } from 'vue'
import { SignMinutesLimits } from '../../api/lengths'
import { url } from '../../api/routes'
import type { HearingView, RegisterForHearing, Registrations, RegistrationView } from '../../api/types'
import { t } from '../../decisions/topics/words'
import { useSteps } from '../../forms/steps'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import Material from './Material.vue'

/** What a resident can do at a hearing now: sign up, come, speak, hand something in, sign. */
const props = defineProps<{
  hearing: HearingView
  own: RegistrationView | null
  minutes: Pick<Registrations, 'minutes' | 'minutes_sha256'>
}>()
const emit = defineEmits<{ acted: [] }>()
const capacity = ref<RegisterForHearing['capacity']>()
const side = ref<RegisterForHearing['side']>()
const reason = ref('')
const { act, sending } = useSteps(() => emit('acted'))

const me = computed(() => ({ registration_id: props.own!.registration_id }))
const signing = computed(() => ({ ...me.value, minutes_sha256: props.minutes.minutes_sha256 ?? null }))
const waiting = computed(() =>
  props.hearing.speeches.filter(({ ended_at: ended, started_at: started }) => !ended && !started),
)
const place = computed(() => waiting.value.findIndex(({ seat }) => seat === props.own?.seat))
const speaks = computed(() =>
  props.hearing.speeches.some(
    ({ seat, started_at: started, ended_at: ended }) => seat === props.own?.seat && started && !ended,
  ),
)
const isDrawn = computed(() => props.hearing.panel > 0)
</script>

<template>
  <form v-if="!own && hearing.state === 'registration'" class="card" @submit.prevent="act(url('/hearings/{hearing_id}/registrations', hearing), { capacity: capacity!, side: side! })">
    <h2>{{ t.register }}</h2>
    <p>{{ hearing.automatic ? t.registerAll : t.registerHow }} {{ t.nameIsSeen }}</p>
    <p class="soft">{{ t.registered(hearing.registered, hearing.seats) }}</p>
    <fieldset>
      <legend class="label">{{ t.capacity }}</legend>
      <div class="choice">
        <label v-for="(name, code) in t.ownCapacities" :key="code"><input v-model="capacity" class="unseen" type="radio" name="capacity" required :value="code"><span class="button">{{ name }}</span></label>
      </div>
    </fieldset>
    <fieldset>
      <legend class="label">{{ t.side }}</legend>
      <div class="choice three">
        <label v-for="(name, code) in t.sides" :key="code"><input v-model="side" class="unseen" type="radio" name="side" required :value="code"><span class="button">{{ name }}</span></label>
      </div>
    </fieldset>
    <ErrorMessage :error="sending.error" />
    <button class="button main" :disabled="sending.busy">{{ t.register }}</button>
  </form>
  <section v-else-if="own" class="card" aria-live="polite">
    <h2>{{ own.seat ? t.seat(own.seat) : isDrawn ? t.notDrawn : t.isRegistered }}</h2>
    <p v-if="!own.present && (own.seat || !isDrawn)">{{ t.checkInHow }}</p>
    <button v-if="hearing.state === 'registration'" type="button" class="button" :disabled="sending.busy" @click="act(url('/hearings/{hearing_id}/registrations/{registration_id}/withdrawal', { hearing_id: hearing.hearing_id, registration_id: own.registration_id }), {})">{{ t.withdraw }}</button>
    <template v-if="own.present && hearing.state === 'open'">
      <p v-if="speaks"><strong>{{ t.speaks }}</strong></p>
      <p v-else-if="place >= 0">{{ t.waits(place) }}</p>
      <button v-else type="button" class="button main" :disabled="sending.busy" @click="act(url('/hearings/{hearing_id}/floor/requests', hearing), me)">{{ t.askFloor }}</button>
      <Material :hearing="hearing" />
    </template>
    <p v-if="own.signed !== null">{{ own.on_paper ? t.signedOnPaper : own.signed ? t.signed : t.refused }}</p>
    <template v-if="own.present && hearing.state === 'closed'">
      <p v-if="own.signed === null">{{ minutes.minutes ? t.signHow : t.noMinutes }}</p>
      <section v-if="minutes.minutes"><h3>{{ t.minutes }}</h3><p class="text">{{ minutes.minutes }}</p></section>
    </template>
    <template v-if="minutes.minutes && hearing.state === 'closed' && (own.signed === null || own.on_paper)">
      <button type="button" class="button main" :disabled="sending.busy" @click="act(url('/hearings/{hearing_id}/signatures', hearing), { ...signing, signs: true })">{{ t.sign }}</button>
      <form class="field" @submit.prevent="act(url('/hearings/{hearing_id}/signatures', hearing), { ...signing, signs: false, reason })">
        <label for="reason">{{ t.refuse }}</label>
        <textarea id="reason" v-model="reason" class="input" required v-bind="SignMinutesLimits.reason" :placeholder="t.refuseHow" />
        <button class="button" :disabled="sending.busy">{{ t.hand }}</button>
      </form>
    </template>
    <ErrorMessage :error="sending.error" />
  </section>
</template>

<style scoped>
.choice .button {
  text-align: center;
}
.three {
  grid-template-columns: repeat(3, 1fr);
}
.text {
  white-space: pre-wrap;
  overflow-wrap: anywhere;
}
</style>
