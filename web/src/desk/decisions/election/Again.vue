<script setup lang="ts">
import { ref } from 'vue'
import { useAction } from '../../../api/action'
import type { VoteView } from '../../../api/types'
import ErrorMessage from '../../../ui/ErrorMessage.vue'
import { repeatTitle, withEnding } from '../vote/titles'
import { begin, dayIn, MOST_DAYS } from './begin'
import { t } from './words'

/** Begins the run-off for the seats that an election has left, or else holds the election again. */
const props = defineProps<{ vote: VoteView }>()
const emit = defineEmits<{ begun: [] }>()
const SOONEST_DAYS = props.vote.rule_data!.roll_days + 1
const day = ref(dayIn(SOONEST_DAYS))
const sending = useAction()

const submit = () =>
  sending.run(async () => {
    const { vote_id, place, roll_kind, title, text, seats, run_off, run_off_of, rule_data } = props.vote
    const same = { place, roll_kind, title: repeatTitle(title), text }
    const draft = run_off
      ? ({ ...same, title: withEnding(title, t.runOffEnding), subject: 'run_off', run_off_of: vote_id } as const)
      : run_off_of
        ? ({ ...same, subject: 'run_off', run_off_of } as const)
        : ({
            ...same,
            subject: 'election',
            seats,
            office: props.vote.office ?? 'committee',
            repeats: vote_id,
            places: props.vote.places ?? [],
          } as const)
    const id = await begin(draft, run_off?.rule ?? rule_data!.code, day.value)
    emit('begun')
    location.hash = id
  })
</script>

<template>
  <form v-if="!vote.followed_by || sending.busy || sending.error" class="election" @submit.prevent="submit">
    <p>{{ vote.run_off ? t.seatsLeft(vote.run_off.seats) : t.decidedNothing }}</p>
    <label class="asked">{{ t.day }}<input v-model="day" class="input" type="date" :min="dayIn(SOONEST_DAYS)" :max="dayIn(MOST_DAYS)" required></label>
    <ErrorMessage :error="sending.error" />
    <div><button class="button main" :disabled="sending.busy">{{ vote.run_off ? t.beginRunOff : t.beginAgain }}</button></div>
  </form>
</template>
