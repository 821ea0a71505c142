<script setup lang="ts">
import { computed } from 'vue'
import { AnnounceHearingLimits as limits } from '../../../api/lengths'
import type { HearingReceipt, TopicView } from '../../../api/types'
import AppForm from '../../../forms/AppForm.vue'
import { useForm } from '../../../forms/form'
import TextField from '../../../forms/TextField.vue'
import { findFormSchema } from '../../../steps/schema'
import { toLocalMinute, toTimestamp } from '../../../time/calendar'
import { now, DAY_MS } from '../../../time/clock'
import { hearingStepDefaults } from '../defaults'
import { formatMeetingTime, t } from './words'

/** Creates and announces a hearing in one step, with a preview of its dates. */
const props = defineProps<{ topic: TopicView }>()
const emit = defineEmits<{ done: [receipt: HearingReceipt] }>()

const NOTICE_PERIOD_MS = 10 * DAY_MS
const earliestStart = now() + NOTICE_PERIOD_MS
const defaultTimes = hearingStepDefaults({ step: 'notice', not_before: new Date(earliestStart).toISOString() })
const form = useForm({
  draft: `hearing ${props.topic.topic_id}`,
  initial: {
    title: t.hearingOn(props.topic.title),
    venue: '',
    held_at: String(defaultTimes.held_at),
    registration_until: String(defaultTimes.registration_until),
    seats: 12,
    speech_minutes: 5,
    draw_source: t.usualSource,
  },
})
const { values } = form

function numberLimits(name: string) {
  const { least: min, most: max } = findFormSchema('hearing.edit')!.fields.find(each => each.name === name)!
  return { min, max }
}
const dates = computed(() => {
  const { held_at: held, registration_until: until } = values
  return held && until ? { held_at: toTimestamp(held), registration_until: toTimestamp(until) } : null
})

async function announce() {
  const body = { ...values, ...dates.value, topic_id: props.topic.topic_id }
  emit('done', await form.post('/hearings/announcements', body))
}
</script>

<template>
  <AppForm :form="form" :action="announce" :submit-label="t.announce" :aria-label="t.announce">
    <TextField v-model="values.title" name="title" :label="t.title" required v-bind="limits.title" />
    <TextField v-model="values.venue" name="venue" :label="t.venue" required v-bind="limits.venue" />
    <TextField
      v-model="values.held_at"
      name="held_at"
      :label="t.heldAt"
      type="datetime-local"
      required
      :min="toLocalMinute(earliestStart)"
    />
    <TextField
      v-model="values.registration_until"
      name="registration_until"
      :label="t.until"
      type="datetime-local"
      required
      :min="toLocalMinute()"
      :max="values.held_at"
    />
    <TextField
      v-model="values.seats"
      name="seats"
      :label="t.seats"
      type="number"
      required
      v-bind="numberLimits('seats')"
    />
    <TextField
      v-model="values.speech_minutes"
      name="speech_minutes"
      :label="t.speechMinutes"
      type="number"
      required
      v-bind="numberLimits('speech_minutes')"
    />
    <TextField v-model="values.draw_source" name="draw_source" :label="t.source" required v-bind="limits.draw_source" />
    <section v-if="dates" class="card" :aria-label="t.preview" aria-live="polite">
      <p>{{ t.today }}</p>
      <p>{{ t.closes(formatMeetingTime(dates.registration_until)) }} {{ t.seating(values.seats) }}</p>
      <p>{{ t.meets(formatMeetingTime(dates.held_at)) }}</p>
    </section>
  </AppForm>
</template>
