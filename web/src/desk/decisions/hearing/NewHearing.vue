<script setup lang="ts">
import { computed } from 'vue'
import { useAction } from '../../../api/action'
import { api } from '../../../api/client'
import { AnnounceHearingLimits as limits } from '../../../api/lengths'
import type { HearingReceipt, TopicView } from '../../../api/types'
import { draft } from '../../../forms/legacyDraft'
import { formOf } from '../../../steps/form'
import { toLocalMinute } from '../../../time/calendar'
import { now } from '../../../time/clock'
import ErrorMessage from '../../../ui/ErrorMessage.vue'
import { givenForHearing } from '../defaults'
import { dayAndTime, t } from './words'

/** One form for the draft and the notice of a hearing, with a preview of its dates. */
const props = defineProps<{ topic: TopicView }>()
const emit = defineEmits<{ done: [receipt: HearingReceipt] }>()

const NOTICE_MS = 10 * 86_400_000
const earliest = now() + NOTICE_MS
const times = givenForHearing({ step: 'notice', not_before: new Date(earliest).toISOString() })
const { fields, clear } = draft(
  `hearing ${props.topic.topic_id}`,
  {
    title: t.hearingOn(props.topic.title),
    venue: '',
    held_at: String(times.held_at),
    registration_until: String(times.registration_until),
    seats: 12,
    speech_minutes: 5,
    draw_source: t.usualSource,
  },
  [],
)
function rangeOf(name: string) {
  const { least: min, most: max } = formOf('hearing.edit')!.fields.find(each => each.name === name)!
  return { min, max }
}
const zoned = (minute: string): string => `${minute}:00+08:00`
const dates = computed(() => {
  const { held_at: held, registration_until: until } = fields.value
  return held && until ? { held_at: zoned(held), registration_until: zoned(until) } : null
})

const sending = useAction()
const submit = () =>
  sending.run(async () => {
    const receipt = await api.post('/hearings/announcements', {
      ...fields.value,
      ...dates.value,
      topic_id: props.topic.topic_id,
    })
    clear()
    emit('done', receipt)
  })
</script>

<template>
  <form class="stack" :aria-label="t.announce" @submit.prevent="submit">
    <label class="field"><span class="label">{{ t.title }}</span><input v-model="fields.title" class="input" required v-bind="limits.title"></label>
    <label class="field"><span class="label">{{ t.venue }}</span><input v-model="fields.venue" class="input" required v-bind="limits.venue"></label>
    <label class="field"><span class="label">{{ t.heldAt }}</span><input v-model="fields.held_at" class="input" type="datetime-local" required :min="toLocalMinute(earliest)"></label>
    <label class="field"><span class="label">{{ t.until }}</span><input v-model="fields.registration_until" class="input" type="datetime-local" required :min="toLocalMinute()" :max="fields.held_at"></label>
    <label class="field"><span class="label">{{ t.seats }}</span><input v-model="fields.seats" class="input" type="number" required v-bind="rangeOf('seats')"></label>
    <label class="field"><span class="label">{{ t.speechMinutes }}</span><input v-model="fields.speech_minutes" class="input" type="number" required v-bind="rangeOf('speech_minutes')"></label>
    <label class="field"><span class="label">{{ t.source }}</span><input v-model="fields.draw_source" class="input" required v-bind="limits.draw_source"></label>
    <section v-if="dates" class="card" :aria-label="t.preview" aria-live="polite">
      <p>{{ t.today }}</p>
      <p>{{ t.closes(dayAndTime(dates.registration_until)) }} {{ t.seating(fields.seats) }}</p>
      <p>{{ t.meets(dayAndTime(dates.held_at)) }}</p>
    </section>
    <ErrorMessage :error="sending.error" />
    <button class="button main" :disabled="sending.busy">{{ t.announce }}</button>
  </form>
</template>
