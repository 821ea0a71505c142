<script setup lang="ts">
import { reactive } from 'vue'
import { useAction } from '../../../api/action'
import { api } from '../../../api/client'
import { AnnounceSmallHearingLimits as limits } from '../../../api/lengths'
import { t as shared } from '../../../decisions/courtyard/words'
import { toTimestamp } from '../../../time/calendar'
import ErrorMessage from '../../../ui/ErrorMessage.vue'
import { daysAhead } from './days'
import NumberWarning from './NumberWarning.vue'
import PlacesField from './PlacesField.vue'
import { t } from './words'

/** The one form that begins a consultation or announces a small hearing, filled in from a matter if there is one. */
const props = defineProps<{
  isHearing?: boolean
  matter?: { title: string; text: string; places: string[]; topic_id?: string }
}>()
const emit = defineEmits<{ done: [id: string] }>()
const form = reactive({
  title: props.matter?.title ?? '',
  text: props.matter?.text ?? '',
  places: props.matter?.places ?? [],
  options: t.usualOptions,
  at: daysAhead(3, props.isHearing ? 15 : 20),
  venue: '',
})
const LEAST_OPTIONS = 2
const sending = useAction()

async function send() {
  if (!form.places.length) throw new Error(t.needsPlaces)
  const about = { title: form.title, text: form.text, places: form.places, topic_id: props.matter?.topic_id ?? null }
  const [at, options] = [toTimestamp(form.at), form.options.split('\n').filter(each => each.trim())]
  if (!props.isHearing && options.length < LEAST_OPTIONS) throw new Error(t.needsOptions)
  if (props.isHearing)
    emit('done', (await api.post('/small-hearings', { ...about, held_at: at, venue: form.venue })).small_hearing_id)
  else emit('done', (await api.post('/consultations', { ...about, closes_at: at, options })).consultation_id)
}
</script>

<template>
  <form class="stack" @submit.prevent="sending.run(send)">
    <h2>{{ isHearing ? t.announce : t.ask }}</h2>
    <p class="soft">{{ isHearing ? shared.notFormal : shared.notAVote }} {{ t.isPublic }}</p>
    <label class="field"><span class="label">{{ t.about }}</span><input v-model="form.title" class="input" required v-bind="limits.title"></label>
    <label class="field"><span class="label">{{ t.text }}</span><textarea v-model="form.text" class="input" v-bind="limits.text" /></label>
    <PlacesField v-if="!matter" v-model="form.places" />
    <label v-if="isHearing" class="field"><span class="label">{{ t.venue }}</span><input v-model="form.venue" class="input" required v-bind="limits.venue"></label>
    <label v-else class="field"><span class="label">{{ t.options }}</span><textarea v-model="form.options" class="input" rows="4" required /></label>
    <label class="field"><span class="label">{{ isHearing ? t.when : t.until }}</span><input v-model="form.at" class="input" type="datetime-local" required></label>
    <NumberWarning :texts="[form.title, form.text]" />
    <ErrorMessage :error="sending.error" />
    <button class="button main" :disabled="sending.busy">{{ t.publish }}</button>
  </form>
</template>
