<script setup lang="ts">
import { computed, reactive, ref } from 'vue'
import { useAction } from '../../../api/action'
import { read } from '../../../api/answers'
import { DraftVoteLimits } from '../../../api/lengths'
import type { VoteView } from '../../../api/types'
import ErrorMessage from '../../../ui/ErrorMessage.vue'
import { correct, dayIn, ELECTION_RULE, MOST_DAYS, MOST_SEATS, USUAL_DAYS } from './begin'
import { postOf, withPost } from './posts'
import { t } from './words'

/** Corrects the seats, the day or the words of an election before its notice. */
const props = defineProps<{ vote: VoteView }>()
const emit = defineEmits<{ changed: []; done: [] }>()

const form = reactive({ title: props.vote.title, text: props.vote.text, seats: props.vote.seats })
const day = ref(props.vote.roll?.as_of ?? dayIn(USUAL_DAYS))
const rules = read(() => '/decision-rules' as const).answer
const rollDays = computed(() => rules.value?.items.find(({ rule }) => rule.code === ELECTION_RULE)?.rule.roll_days)
const sending = useAction()

const submit = () =>
  sending.run(async () => {
    const title = postOf(form) === 'all' ? withPost(form.title, postOf(props.vote)) : form.title
    await correct(props.vote, { ...form, title }, day.value).finally(() => emit('changed'))
    emit('done')
  })
</script>

<template>
  <form v-if="rollDays" class="election" :aria-label="t.correctElection" @submit.prevent="submit">
    <p>{{ t.correctionHow(rollDays) }}</p>
    <label class="asked">{{ t.title }}<input v-model.trim="form.title" class="input" v-bind="DraftVoteLimits.title" required></label>
    <label class="asked">{{ t.text }}<textarea v-model.trim="form.text" class="input" v-bind="DraftVoteLimits.text" required /></label>
    <label class="asked">{{ t.seats }}<input v-model.number="form.seats" class="input" type="number" min="1" :max="MOST_SEATS[vote.office ?? 'committee']" required></label>
    <label class="asked">{{ t.day }}<input v-model="day" class="input" type="date" :min="dayIn(rollDays + 1)" :max="dayIn(MOST_DAYS)" required></label>
    <ErrorMessage :error="sending.error" />
    <div class="wrap">
      <button class="button main" :disabled="sending.busy">{{ t.correctAndPublish }}</button>
      <button type="button" class="button plain" @click="emit('done')">{{ t.leaveAsItIs }}</button>
    </div>
  </form>
</template>
