<script setup lang="ts">
import { computed, ref, shallowRef, watch } from 'vue'
import { useAction } from '../../api/action'
import { read } from '../../api/answers'
import { api } from '../../api/client'
import { url } from '../../api/routes'
import type { TopicCourse } from '../../api/types'
import Actions from '../../steps/Actions.vue'
import type { Answers, View } from '../../steps/form'
import { formatDateTime } from '../../time/format'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import Listing from '../../ui/Listing.vue'
import Course from './Course.vue'
import Attendance from './hearing/Attendance.vue'
import Floor from './hearing/Floor.vue'
import { readParticipants } from './hearing/participants'
import Prints from './hearing/Prints.vue'
import { dayAndTime, t as hearingWords } from './hearing/words'
import './decisions.css'
import { givenForHearing } from './defaults'
import Next from './Next.vue'
import Opinions from './Opinions.vue'
import { pathOfHearing } from './path'
import Path from './Path.vue'
import { t } from './words'
import WorkLine from './WorkLine.vue'

/** One hearing as a path, from its draft to the work that it has led to. */
const props = defineProps<{ hearingId: string }>()
const emit = defineEmits<{ changed: []; topic: [id: string] }>()

const found = read(() => url('/hearings/{hearing_id}/actions', { hearing_id: props.hearingId }))
const offered = found.answer
/** A draft is not public yet. */
const published = read(() => url('/hearings/{hearing_id}', { hearing_id: props.hearingId }))
const hearing = published.answer
/** Only those who run a hearing see who takes part. */
const { people, reveal, refresh: readPeople } = readParticipants(props.hearingId, () => hearing.value?.state)
const other = ref('')

const course = shallowRef<TopicCourse | null>(null)
watch(hearing, async shown => {
  if (shown && (shown.state === 'report_published' || shown.led_to === 'to_assembly'))
    course.value = await api.get(url('/topics/{topic_id}/course', shown)).catch(() => null)
})
/** Once an assembly or a vote has the topic, handing work on from here would order it twice. */
const deciding = computed(() => {
  const all = course.value?.proceedings.filter(
    ({ kind, cancelled }) => ['assembly', 'vote'].includes(kind) && !cancelled,
  )
  return all?.find(({ adopted }) => adopted !== null) ?? all?.pop()
})
const next = computed(() =>
  offered.value?.next === 'dispatch' && deciding.value ? 'to_assembly' : offered.value?.next,
)
const action = computed(() => offered.value?.actions.find(({ step }) => step === next.value))
/** What comes next happens by itself, unless lots have to be drawn. */
const waiting = computed(() => {
  if (deciding.value?.adopted === null && (next.value === 'to_assembly' || action.value?.lacks?.length))
    return { title: t.awaitsDecision, lines: [t.putOn(deciding.value.title), t.afterDecision] }
  if (!hearing.value?.automatic || !action.value) return null
  const { registered, seats, registration_until: until, held_at: held } = hearing.value
  const { step, not_before: notBefore, lacks } = action.value
  if (step === 'begin_check_in')
    return { title: hearingWords.waitsForItsDay, lines: [hearingWords.meets(dayAndTime(held!))] }
  if (step !== 'lock_seats' || (!notBefore && !lacks?.length && registered > seats)) return null
  return {
    title: notBefore ? hearingWords.waitsForRegistrations : hearingWords.registrationEnded,
    lines: [
      hearingWords.closes(dayAndTime(until!)),
      lacks?.length ? hearingWords.tooFew : '',
      hearingWords.seating(seats),
    ].filter(Boolean),
  }
})
/** A correction, or the notice of a further sitting, begins with what was written before. */
function written(step: string): Answers {
  if (step === 'hearing.edit') return { title: offered.value!.title, ...offered.value!.draft }
  if (step === 'hearing.correct_title') return { title: offered.value!.title }
  if (step === 'hearing.write_minutes') return { text: people.value.minutes?.text ?? '' }
  const { venue = '', draw_source = '' } = hearing.value ?? {}
  if (step === 'hearing.correct_venue') return { venue }
  return step === 'hearing.notice' ? { venue, draw_source } : {}
}
const view = computed<View>(() => ({
  hearing_id: props.hearingId,
  given: action.value && { ...written(`hearing.${action.value.step}`), ...givenForHearing(action.value) },
}))
const others = computed<View>(() => ({
  hearing_id: props.hearingId,
  given: written(other.value),
  actions: offered.value?.actions
    .filter(({ step, lacks, not_before }) => step !== next.value && !lacks?.length && !not_before)
    .map(({ step }) => ({ step: `hearing.${step}` })),
}))

const readAgain = () => Promise.all([found.refresh(), published.refresh(), readPeople()])
async function refresh() {
  other.value = ''
  await readAgain()
  emit('changed')
}

/** Record the referral that has taken place already. Only an automatic hearing then begins its follow-up by itself. */
const sending = useAction()
const followUp = () =>
  sending.run(async () => {
    const steps = url('/hearings/{hearing_id}/steps', { hearing_id: props.hearingId })
    try {
      const { state } = await api.post(steps, { step: 'to_assembly', reason: t.putOn(deciding.value!.title) })
      if (state === 'to_assembly') await api.post(steps, { step: 'begin_follow_up' })
    } finally {
      await refresh()
    }
  })
</script>

<template>
  <Listing v-if="!offered" :reading="found" :empty="false" nothing="" />
  <article v-else class="decision">
    <header>
      <p class="soft">{{ t.hearing }} · {{ t.hearingStates[offered.state] }}</p>
      <h2>{{ offered.title }}</h2>
      <p v-if="hearing?.held_at">{{ formatDateTime(hearing.opened_at ?? hearing.held_at) }} · {{ hearing.venue }}</p>
    </header>
    <div class="now">
      <p v-if="next === 'dispatch' && !hearing?.led_to"><strong>{{ t.needsDecision }}</strong></p>
      <p v-if="hearing?.report && hearing.led_to !== 'no_action'"><button type="button" class="button" @click="emit('topic', hearing.topic_id)">{{ deciding || hearing.led_to ? t.openTopic : t.toTopic }}</button></p>
      <Floor v-if="offered.state === 'open'" :hearing-id="hearingId" :panel="people.panel" @changed="readAgain" />
      <section v-if="waiting" class="next" :aria-label="t.next"><h3>{{ waiting.title }}</h3><p v-for="line in waiting.lines" :key="line">{{ line }}</p></section>
      <section v-else-if="deciding && next === 'to_assembly'" class="next" :aria-label="t.next">
        <h3>{{ t.decidedBy(deciding.title) }}</h3>
        <ErrorMessage :error="sending.error" />
        <button type="button" class="button main" :disabled="sending.busy" @click="followUp">{{ t.followUp }}</button>
      </section>
      <Next v-else-if="action" :key="action.step" :action="action" :form="`hearing.${action.step}`" :view="view" @done="refresh" />
      <section v-else class="next" :aria-label="t.next"><h3>{{ t.hearingStates[offered.state] }}</h3></section>
      <p v-if="hearing && action?.step === 'lock_seats' && !waiting">{{ hearingWords.drawnBy(hearing.draw_source) }}</p>
      <Course v-if="hearing?.report" :topic-id="hearing.topic_id" :without="hearingId" />
      <Prints v-if="hearing" :hearing="hearing" :people="people" :reveal="reveal" />
      <Attendance v-if="hearing" :hearing="hearing" :people="people" @changed="readAgain" />
      <Opinions v-if="hearing && (hearing.opinions.length || ['open', 'closed', 'minutes_signed'].includes(hearing.state))" :hearing="hearing" :people="people.panel" @answered="refresh" />
      <section v-if="hearing?.work.length">
        <h3>{{ t.work }}</h3>
        <ul><li v-for="each in hearing.work" :key="each.case_id"><WorkLine :work="each" /></li></ul>
      </section>
      <details v-if="others.actions?.length">
        <summary>{{ t.others }}</summary>
        <Actions v-model="other" :view="others" @done="refresh" />
      </details>
    </div>
    <Path class="path" :stages="pathOfHearing(offered.steps)" :is-over="offered.state === 'cancelled'" />
  </article>
</template>
