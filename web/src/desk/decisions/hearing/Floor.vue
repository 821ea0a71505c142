<script setup lang="ts">
import { computed, watch } from 'vue'
import { useAction } from '../../../api/action'
import { api } from '../../../api/client'
import { url } from '../../../api/routes'
import type { MoveHearing, SpeechView } from '../../../api/types'
import AppForm from '../../../forms/AppForm.vue'
import { useForm } from '../../../forms/form'
import SelectField from '../../../forms/SelectField.vue'
import ErrorMessage from '../../../ui/ErrorMessage.vue'
import { formatCountdown } from './floor'
import { useLiveHearing } from './liveHearing'
import type { Participant } from './participants'
import { t } from './words'

/** The chair's controls: call the next speaker, pause or end a speech, and queue a raised hand. */
const props = defineProps<{ hearingId: string; panel: Participant[] }>()
const emit = defineEmits<{ changed: [] }>()
const { query: hearingQuery, floor, remainingMs } = useLiveHearing(() => props.hearingId)
const form = useForm({ draft: false, initial: { seat: '' as number | '' } })
const sending = useAction()

const pathParams = computed(() => ({ hearing_id: props.hearingId }))
const currentSpeech = computed(() => floor.value.speaking)
const nextSpeech = computed(() => floor.value.waiting[0])
const attendees = computed(() => props.panel.filter(({ present }) => present))
const participantAt = (seat: number) => props.panel.find(participant => participant.seat === seat)
const speakerLabel = ({ seat, side }: SpeechView) =>
  `${t.seat(seat)} ${participantAt(seat)?.name ?? ''} · ${t.sides[side]}`

const reload = () => hearingQuery.refresh().then(() => emit('changed'))
const runAndReload = (action: () => Promise<unknown>) => sending.run(() => action().finally(reload))
const postStep = (step: MoveHearing['step']) =>
  api.post(url('/hearings/{hearing_id}/steps', pathParams.value), { step })
const togglePause = () =>
  runAndReload(() => postStep(currentSpeech.value?.paused_at ? 'resume_speech' : 'pause_speech'))
const endSpeech = () => runAndReload(() => postStep('end_speech'))

const giveFloor = ({ seat }: SpeechView) =>
  runAndReload(async () => {
    const { registration_id } = participantAt(seat)!
    if (currentSpeech.value) await postStep('end_speech')
    await api.post(url('/hearings/{hearing_id}/floor', pathParams.value), { registration_id })
  })

async function addToQueue() {
  const { registration_id } = participantAt(Number(form.values.seat))!
  await form.post(url('/hearings/{hearing_id}/floor/requests', pathParams.value), { registration_id })
  form.reset()
  await reload()
}

// Tell the parent when a speaker's time starts or runs out: once it is up, the hearing can be closed.
watch(
  () => remainingMs.value > 0,
  () => emit('changed'),
)
</script>

<template>
  <section class="floor" :aria-label="t.floor">
    <div class="current" :class="{ over: currentSpeech && remainingMs <= 0 }">
      <p class="soft">{{ currentSpeech ? t.speaking : t.free }}</p>
      <template v-if="currentSpeech">
        <h3>{{ speakerLabel(currentSpeech) }}</h3>
        <p class="time" role="timer">
          {{ remainingMs > 0 ? formatCountdown(remainingMs) : t.timeUp }}
          <span v-if="currentSpeech.paused_at" class="paused">{{ t.paused }}</span>
        </p>
      </template>
      <div class="wrap">
        <button
          v-if="nextSpeech"
          type="button"
          class="button main"
          :disabled="sending.busy"
          @click="giveFloor(nextSpeech)"
        >
          {{ t.next(nextSpeech.seat) }}
        </button>
        <template v-if="currentSpeech">
          <button type="button" class="button" :disabled="sending.busy" @click="togglePause">
            {{ currentSpeech.paused_at ? t.resume : t.pause }}
          </button>
          <button type="button" class="button" :disabled="sending.busy" @click="endSpeech">{{ t.end }}</button>
        </template>
      </div>
      <ErrorMessage :error="sending.error" />
    </div>
    <div>
      <h3>{{ t.waiting }}</h3>
      <ol v-if="floor.waiting.length">
        <li v-for="speech in floor.waiting" :key="speech.asked_at + speech.seat">
          <span>{{ speakerLabel(speech) }}</span>
          <button
            v-if="floor.eligible.includes(speech)"
            type="button"
            class="button plain"
            :disabled="sending.busy"
            :aria-label="`${t.give} ${t.seat(speech.seat)}`"
            @click="giveFloor(speech)"
          >
            {{ t.give }}
          </button>
        </li>
      </ol>
      <p v-else class="soft">{{ t.nobodyWaits }}</p>
      <AppForm class="inline" :form="form" :action="addToQueue" :submit-label="t.add" secondary>
        <SelectField id="seat" v-model="form.values.seat" :label="t.ask" required>
          <option v-for="{ seat, name } in attendees" :key="seat!" :value="seat">{{ t.seat(seat!) }} {{ name }}</option>
        </SelectField>
      </AppForm>
    </div>
    <p>
      <a :href="`/desk/floor#${hearingId}`" target="_blank" class="button">{{ t.openScreen }}</a>
    </p>
  </section>
</template>

<style scoped>
.floor {
  display: grid;
  gap: var(--gap-6);
}
.current {
  display: grid;
  gap: var(--gap-3);
  padding: var(--gap-6);
  border: 1px solid var(--line);
  border-radius: var(--rounder);
}
h3 {
  margin: 0;
  font-size: var(--size-l);
}
.time {
  font-size: var(--size-xxl);
  font-weight: 700;
  font-variant-numeric: tabular-nums;
  line-height: 1.1;
}
.over .time {
  color: var(--seal);
}
.paused {
  margin-left: var(--gap-3);
  color: var(--lantern);
  font-size: var(--size-l);
}
li {
  display: flex;
  align-items: center;
  justify-content: space-between;
  min-height: var(--touch);
  border-top: 1px solid var(--line);
}
form {
  padding-top: var(--gap-3);
  border-top: 1px solid var(--line);
}
</style>
