<script setup lang="ts">
import { computed, ref, shallowRef, watch } from 'vue'
import { useAction } from '../../api/action'
import { api } from '../../api/client'
import { useQuery } from '../../api/query'
import { url } from '../../api/routes'
import type { TopicCourse } from '../../api/types'
import { isReady } from '../../decisions/actions'
import Actions from '../../steps/Actions.vue'
import type { StepValues, StepSubject } from '../../steps/schema'
import { formatDateTime } from '../../time/format'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import PageLayout from '../../ui/layout/PageLayout.vue'
import Listing from '../../ui/Listing.vue'
import Tag from '../../ui/Tag.vue'
import Attendance from './hearing/Attendance.vue'
import Floor from './hearing/Floor.vue'
import { useParticipants } from './hearing/participants'
import Prints from './hearing/Prints.vue'
import { formatMeetingTime, t as hearingWords } from './hearing/words'
import TopicHistory from './TopicHistory.vue'
import '../../decisions/decisions.css'
import { hearingStepDefaults } from './defaults'
import NextStep from './NextStep.vue'
import Opinions from './Opinions.vue'
import { hearingStages } from '../../decisions/stages'
import StageTimeline from '../../decisions/StageTimeline.vue'
import { t } from '../../decisions/words'
import WorkLine from './WorkLine.vue'

/** A hearing's page: its progress, next step, participants and resulting work. */
const props = defineProps<{ hearingId: string }>()
const emit = defineEmits<{ changed: []; topic: [id: string] }>()

const workflowQuery = useQuery(() => url('/hearings/{hearing_id}/actions', { hearing_id: props.hearingId }))
const workflow = workflowQuery.data
/** The hearing's public view, which a draft does not have yet. */
const hearingQuery = useQuery(() => url('/hearings/{hearing_id}', { hearing_id: props.hearingId }))
const hearing = hearingQuery.data
/** Only those who run a hearing see who takes part. */
const { people, reveal, refresh: readPeople } = useParticipants(props.hearingId, () => hearing.value?.state)
const selectedStep = ref('')

/** The proceedings on the hearing's topic, loaded once the hearing has reported or gone to the assembly. */
const course = shallowRef<TopicCourse | null>(null)
watch(hearing, async current => {
  if (current && (current.state === 'report_published' || current.led_to === 'to_assembly'))
    course.value = await api.get(url('/topics/{topic_id}/course', current)).catch(() => null)
})
/** The assembly or vote that took over the topic. Assigning work from the hearing too would duplicate it. */
const decidingProceeding = computed(() => {
  const proceedings = course.value?.proceedings.filter(
    ({ kind, cancelled }) => ['assembly', 'vote'].includes(kind) && !cancelled,
  )
  return proceedings?.find(({ adopted }) => adopted !== null) ?? proceedings?.pop()
})
const nextStep = computed(() =>
  workflow.value?.next === 'dispatch' && decidingProceeding.value ? 'to_assembly' : workflow.value?.next,
)
const nextAction = computed(() => workflow.value?.actions.find(({ step }) => step === nextStep.value))
/** Shown instead of a form while the next step is automatic. Drawing lots is never automatic. */
const waitingMessage = computed(() => {
  if (
    decidingProceeding.value?.adopted === null &&
    (nextStep.value === 'to_assembly' || nextAction.value?.lacks?.length)
  )
    return { title: t.awaitsDecision, lines: [t.putOn(decidingProceeding.value.title), t.afterDecision] }
  if (!hearing.value?.automatic || !nextAction.value) return null
  const { registered, seats, registration_until: until, held_at: held } = hearing.value
  const { step, not_before: notBefore, lacks } = nextAction.value
  if (step === 'begin_check_in')
    return { title: hearingWords.waitsForItsDay, lines: [hearingWords.meets(formatMeetingTime(held!))] }
  if (step !== 'lock_seats') return null
  const mustDrawLots = !notBefore && !lacks?.length && registered > seats
  if (mustDrawLots) return null
  return {
    title: notBefore ? hearingWords.waitsForRegistrations : hearingWords.registrationEnded,
    lines: [
      hearingWords.closes(formatMeetingTime(until!)),
      lacks?.length ? hearingWords.tooFew : '',
      hearingWords.seating(seats),
    ].filter(Boolean),
  }
})
/** Return the saved values that prefill a correction, or the notice of another sitting. */
function savedValues(step: string): StepValues {
  if (step === 'hearing.edit') return { title: workflow.value!.title, ...workflow.value!.draft }
  if (step === 'hearing.correct_title') return { title: workflow.value!.title }
  if (step === 'hearing.write_minutes') return { text: people.value.minutes?.text ?? '' }
  const { venue = '', draw_source = '' } = hearing.value ?? {}
  if (step === 'hearing.correct_venue') return { venue }
  return step === 'hearing.notice' ? { venue, draw_source } : {}
}
const nextStepView = computed<StepSubject>(() => ({
  hearing_id: props.hearingId,
  concerns: { topic_id: hearing.value?.topic_id },
  given: nextAction.value && {
    ...savedValues(`hearing.${nextAction.value.step}`),
    ...hearingStepDefaults(nextAction.value),
  },
}))
const otherStepsView = computed<StepSubject>(() => ({
  hearing_id: props.hearingId,
  concerns: nextStepView.value.concerns,
  given: savedValues(selectedStep.value),
  actions: workflow.value?.actions
    .filter(action => action.step !== nextStep.value && isReady(action))
    .map(({ step }) => ({ step: `hearing.${step}` })),
}))

const reload = () => Promise.all([workflowQuery.refresh(), hearingQuery.refresh(), readPeople()])
async function finishStep() {
  selectedStep.value = ''
  await reload()
  emit('changed')
}

const sending = useAction()
/** Record the referral to the assembly, then start the follow-up unless the server does so automatically. */
const startFollowUp = () =>
  sending.run(async () => {
    const steps = url('/hearings/{hearing_id}/steps', { hearing_id: props.hearingId })
    try {
      const { state } = await api.post(steps, { step: 'to_assembly', reason: t.putOn(decidingProceeding.value!.title) })
      if (state === 'to_assembly') await api.post(steps, { step: 'begin_follow_up' })
    } finally {
      await finishStep()
    }
  })
</script>

<template>
  <Listing v-if="!workflow" :query="workflowQuery" :empty="false" empty-text="" />
  <PageLayout v-else :heading="workflow.title" class="decision">
    <template #above>
      <Tag>{{ t.hearingStates[workflow.state] }}</Tag>
      <span class="soft">{{ t.hearing }}</span>
    </template>
    <p v-if="hearing?.held_at">{{ formatDateTime(hearing.opened_at ?? hearing.held_at) }} · {{ hearing.venue }}</p>
    <div class="now">
      <p v-if="nextStep === 'dispatch' && !hearing?.led_to">
        <strong>{{ t.needsDecision }}</strong>
      </p>
      <p v-if="hearing?.report && hearing.led_to !== 'no_action'">
        <button type="button" class="button" @click="emit('topic', hearing.topic_id)">
          {{ decidingProceeding || hearing.led_to ? t.openTopic : t.toTopic }}
        </button>
      </p>
      <Floor v-if="workflow.state === 'open'" :hearing-id="hearingId" :panel="people.panel" @changed="reload" />
      <section v-if="waitingMessage" class="next" :aria-label="t.next">
        <h3>{{ waitingMessage.title }}</h3>
        <p v-for="line in waitingMessage.lines" :key="line">{{ line }}</p>
      </section>
      <section v-else-if="decidingProceeding && nextStep === 'to_assembly'" class="next" :aria-label="t.next">
        <h3>{{ t.decidedBy(decidingProceeding.title) }}</h3>
        <ErrorMessage :error="sending.error" />
        <button type="button" class="button main" :disabled="sending.busy" @click="startFollowUp">
          {{ t.followUp }}
        </button>
      </section>
      <NextStep
        v-else-if="nextAction"
        :key="nextAction.step"
        :action="nextAction"
        :form="`hearing.${nextAction.step}`"
        :view="nextStepView"
        @done="finishStep"
      />
      <section v-else class="next" :aria-label="t.next">
        <h3>{{ t.hearingStates[workflow.state] }}</h3>
      </section>
      <p v-if="hearing && nextAction?.step === 'lock_seats' && !waitingMessage">
        {{ hearingWords.drawnBy(hearing.draw_source) }}
      </p>
      <TopicHistory v-if="hearing?.report" :topic-id="hearing.topic_id" :exclude-id="hearingId" />
      <Prints v-if="hearing" :hearing="hearing" :people="people" :reveal="reveal" />
      <Attendance v-if="hearing" :hearing="hearing" :people="people" @changed="reload" />
      <Opinions v-if="hearing" :hearing="hearing" :people="people.panel" @answered="finishStep" />
      <section v-if="hearing?.work.length">
        <h3>{{ t.work }}</h3>
        <ul>
          <li v-for="each in hearing.work" :key="each.case_id"><WorkLine :work="each" /></li>
        </ul>
      </section>
      <details v-if="otherStepsView.actions?.length">
        <summary>{{ t.others }}</summary>
        <Actions v-model="selectedStep" :view="otherStepsView" @done="finishStep" />
      </details>
    </div>
    <template #rail>
      <div><StageTimeline :stages="hearingStages(workflow.steps)" :is-over="workflow.state === 'cancelled'" /></div>
    </template>
  </PageLayout>
</template>
