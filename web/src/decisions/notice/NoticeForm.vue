<script setup lang="ts">
import { computed } from 'vue'
import { Problem } from '../../api/call'
import { CorrectNoticeLimits } from '../../api/lengths'
import { url } from '../../api/routes'
import type { VoteView } from '../../api/types'
import AppForm from '../../forms/AppForm.vue'
import CheckboxField from '../../forms/CheckboxField.vue'
import { FieldErrors, useForm } from '../../forms/form'
import TextField from '../../forms/TextField.vue'
import { withDefault } from '../../forms/withDefault'
import { t as stepWords } from '../../steps/words'
import { addDays, localDay, toLocalMinute, toTimestamp } from '../../time/calendar'
import { now } from '../../time/clock'
import { formatDateTime } from '../../time/format'
import { t } from './words'

/** Announces a vote with ballot boxes, or corrects its notice. Voting of any kind begins at `earliest` or later. */
const props = defineProps<{ vote: VoteView; earliest?: string | null | undefined }>()
const emit = defineEmits<{ done: [] }>()

const HOURS = { open: '08:00', close: '17:00', onlineEnd: '20:00' }
/** How many days before polling day online voting begins and ends. Two full days remain after its last evening. */
const DAYS_AHEAD = { onlineFrom: 5, onlineUntil: 3 }
const isCorrection = props.vote.state === 'noticed'
const hasMandates = props.vote.subject !== 'question' && props.vote.roll_kind !== 'representatives'
const toInput = (at?: string | null): string | null => (at ? toLocalMinute(at) : null)

const form = useForm({
  draft: `${isCorrection ? 'correct-polls' : 'polls'} ${props.vote.vote_id}`,
  initial: () => ({
    pollsOpen: toInput(props.vote.polls_open_at),
    pollsClose: toInput(props.vote.closes_at),
    isOnline: !!props.vote.online_until,
    onlineFrom: toInput(props.vote.online_until && props.vote.opens_at),
    onlineUntil: toInput(props.vote.online_until),
    reason: '',
    /** Null until the server asks whether unusual times are meant. */
    confirmed: null as boolean | null,
  }),
})
const { values } = form
const earliestMinute = computed(() => toLocalMinute(props.earliest ?? now()))

/** Return the first morning on which voting can begin, but not before `day`. */
function firstMorning(day = localDay()): string {
  const earliestDay = earliestMinute.value.slice(0, 10)
  const mornings = [day, earliestDay, addDays(earliestDay, 1)].map(each => `${each}T${HOURS.open}`)
  return mornings.find(morning => morning > earliestMinute.value)!
}

/** Propose when the polls open: on the roll's date (election day), or later if online voting needs more time. */
function proposePolls(): string {
  const usual = firstMorning(props.vote.roll?.as_of)
  /** Return the morning that many days after the first one on which any voting may begin. */
  const daysLater = (days: number): string => firstMorning(addDays(firstMorning().slice(0, 10), days))
  // Online voting ends some days before polling day. If that leaves it no time, move the polls to give it all its days.
  const isTooSoon = values.isOnline && usual < daysLater(DAYS_AHEAD.onlineUntil)
  return isTooSoon ? daysLater(DAYS_AHEAD.onlineFrom) : usual
}
const pollsOpen = withDefault(values, 'pollsOpen', proposePolls)
const pollingDay = computed(() => (pollsOpen.value || firstMorning()).slice(0, 10))
const pollsClose = withDefault(values, 'pollsClose', () => `${pollingDay.value}T${HOURS.close}`)
const onlineFrom = withDefault(values, 'onlineFrom', () =>
  firstMorning(addDays(pollingDay.value, -DAYS_AHEAD.onlineFrom)),
)
const onlineUntil = withDefault(
  values,
  'onlineUntil',
  () => `${addDays(pollingDay.value, -DAYS_AHEAD.onlineUntil)}T${HOURS.onlineEnd}`,
)

function buildTimes() {
  const closes_at = toTimestamp(pollsClose.value)
  if (!values.isOnline) return { opens_at: toTimestamp(pollsOpen.value), closes_at }
  if (onlineUntil.value <= onlineFrom.value) throw new FieldErrors({ online_until: t.noTimeOnline })
  return {
    opens_at: toTimestamp(onlineFrom.value),
    online_until: toTimestamp(onlineUntil.value),
    polls_open_at: toTimestamp(pollsOpen.value),
    closes_at,
  }
}

async function submit() {
  const { vote } = props
  const notice = { ...buildTimes(), confirmed: !!values.confirmed }
  try {
    if (!isCorrection) await form.post(url('/votes/{vote_id}/notice', vote), notice)
    else await form.post(url('/votes/{vote_id}/notice/corrections', vote), { ...notice, reason: values.reason })
  } catch (error) {
    if (error instanceof Problem && error.code === 'please_confirm') values.confirmed = false
    throw error
  }
  emit('done')
}
</script>

<template>
  <AppForm
    :form="form"
    :action="submit"
    :submit-label="stepWords.steps[isCorrection ? 'correct_notice' : 'give_notice']"
    :secondary="isCorrection"
  >
    <p v-if="isCorrection">{{ stepWords.outcomes.correct_notice }}</p>
    <p v-if="earliest" class="soft">{{ t.earliest(formatDateTime(earliest)) }}</p>
    <div class="period">
      <TextField
        v-model="pollsOpen"
        :name="values.isOnline ? 'polls_open_at' : 'opens_at'"
        :label="t.pollsOpen"
        type="datetime-local"
        :min="earliestMinute"
        required
      />
      <TextField
        v-model="pollsClose"
        name="closes_at"
        :label="t.pollsClose"
        type="datetime-local"
        :min="pollsOpen"
        required
      />
    </div>
    <CheckboxField v-model="values.isOnline" :label="t.isOnline" :hint="t.onlineHow" />
    <p v-if="values.isOnline && hasMandates" class="caution" role="note">{{ t.endsMandates }}</p>
    <div v-if="values.isOnline" class="period">
      <TextField
        v-model="onlineFrom"
        name="opens_at"
        :label="t.onlineFrom"
        type="datetime-local"
        :min="earliestMinute"
        required
      />
      <TextField
        v-model="onlineUntil"
        name="online_until"
        :label="t.onlineUntil"
        type="datetime-local"
        :max="pollsOpen"
        required
      />
    </div>
    <TextField
      v-if="isCorrection"
      v-model="values.reason"
      name="reason"
      :label="t.reason"
      rows="2"
      required
      v-bind="CorrectNoticeLimits.reason"
    />
    <CheckboxField v-if="values.confirmed !== null" v-model="values.confirmed" :label="stepWords.meant" />
  </AppForm>
</template>

<style scoped>
.period {
  display: grid;
  gap: var(--gap-4);
  grid-template-columns: repeat(auto-fit, minmax(14rem, 1fr));
}
</style>
