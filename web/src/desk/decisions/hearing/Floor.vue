<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useAction } from '../../../api/action'
import { api } from '../../../api/client'
import { url } from '../../../api/routes'
import type { MoveHearing, SpeechView } from '../../../api/types'
import ErrorMessage from '../../../ui/ErrorMessage.vue'
import { minutesAndSeconds } from './floor'
import { followHearing } from './liveHearing'
import type { Participant } from './participants'
import { t } from './words'

/** The chair leads the speeches: one button for whoever is next, the clock, and a line for a raised hand. */
const props = defineProps<{ hearingId: string; panel: Participant[] }>()
const emit = defineEmits<{ changed: [] }>()
const { reading, floor, left } = followHearing(() => props.hearingId)
const seat = ref('')
const sending = useAction()

const ids = computed(() => ({ hearing_id: props.hearingId }))
const speaking = computed(() => floor.value.speaking)
const next = computed(() => floor.value.waiting[0])
const onSeat = (number: number) => props.panel.find(each => each.seat === number)
const nameOf = ({ seat: number, side }: SpeechView) =>
  `${t.seat(number)} ${onSeat(number)?.name ?? ''} · ${t.sides[side]}`

/** Take a step, and show how the hearing stands afterwards, also after a refusal. */
const chair = (action: () => Promise<unknown>) =>
  sending.run(() => action().finally(() => reading.refresh().then(() => emit('changed'))))

const move = (step: MoveHearing['step']) => api.post(url('/hearings/{hearing_id}/steps', ids.value), { step })
const step = (name: MoveHearing['step']) => chair(() => move(name))
const personOn = (number: number) => ({ registration_id: onSeat(number)!.registration_id })

const give = ({ seat: number }: SpeechView) =>
  chair(async () => {
    if (speaking.value) await move('end_speech')
    await api.post(url('/hearings/{hearing_id}/floor', ids.value), personOn(number))
  })
const ask = () =>
  chair(async () => {
    await api.post(url('/hearings/{hearing_id}/floor/requests', ids.value), personOn(Number(seat.value)))
    seat.value = ''
  })
/** Once a speaker's time is up, the hearing can be closed. */
watch(
  () => left.value > 0,
  () => emit('changed'),
)
</script>

<template>
  <section class="floor" :aria-label="t.floor">
    <div class="current" :class="{ over: speaking && left <= 0 }">
      <p class="soft">{{ speaking ? t.speaking : t.free }}</p>
      <template v-if="speaking">
        <h3>{{ nameOf(speaking) }}</h3>
        <p class="time" role="timer">{{ left > 0 ? minutesAndSeconds(left) : t.timeUp }}<span v-if="speaking.paused_at" class="paused">{{ t.paused }}</span></p>
      </template>
      <div class="ends">
        <button v-if="next" type="button" class="button main" :disabled="sending.busy" @click="give(next)">{{ t.next(next.seat) }}</button>
        <template v-if="speaking">
          <button type="button" class="button" :disabled="sending.busy" @click="step(speaking.paused_at ? 'resume_speech' : 'pause_speech')">{{ speaking.paused_at ? t.resume : t.pause }}</button>
          <button type="button" class="button" :disabled="sending.busy" @click="step('end_speech')">{{ t.end }}</button>
        </template>
      </div>
      <ErrorMessage :error="sending.error" />
    </div>
    <div>
      <h3>{{ t.waiting }}</h3>
      <ol v-if="floor.waiting.length">
        <li v-for="each in floor.waiting" :key="each.asked_at + each.seat">
          <span>{{ nameOf(each) }}</span>
          <button v-if="floor.free.includes(each)" type="button" class="button plain" :disabled="sending.busy" :aria-label="t.next(each.seat)" @click="give(each)">{{ t.give }}</button>
        </li>
      </ol>
      <p v-else class="soft">{{ t.nobodyWaits }}</p>
      <form @submit.prevent="ask">
        <label for="seat">{{ t.ask }}</label>
        <select id="seat" v-model="seat" class="input" required><option v-for="each in panel.filter(({ present }) => present)" :key="each.registration_id" :value="each.seat">{{ t.seat(each.seat!) }} {{ each.name }}</option></select>
        <button class="button" :disabled="sending.busy">{{ t.add }}</button>
      </form>
    </div>
    <p><a :href="`/desk/floor#${hearingId}`" target="_blank" class="button">{{ t.openScreen }}</a> <span class="soft">{{ t.openScreenHow }}</span></p>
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
.ends {
  display: flex;
  flex-wrap: wrap;
  gap: var(--gap-2);
}
li {
  display: flex;
  align-items: center;
  justify-content: space-between;
  min-height: var(--touch);
  border-top: 1px solid var(--line);
}
form {
  display: grid;
  align-items: center;
  gap: var(--gap-2);
  padding-top: var(--gap-3);
  border-top: 1px solid var(--line);
  grid-template-columns: auto minmax(0, 1fr) auto;
}
</style>
