<script setup lang="ts">
import { computed, defineAsyncComponent, ref } from 'vue'
import { RaiseTopicLimits } from '../../../api/lengths'
import { useQuery } from '../../../api/query'
import { url } from '../../../api/routes'
import type { TopicView, VoteReceipt } from '../../../api/types'
import { usesPart } from '../../../district/district'
import AppForm from '../../../forms/AppForm.vue'
import { useForm, FieldErrors } from '../../../forms/form'
import FormField from '../../../forms/FormField.vue'
import SelectField from '../../../forms/SelectField.vue'
import { inThisTab } from '../../../forms/tab'
import TextField from '../../../forms/TextField.vue'
import { navigate } from '../../../router/router'
import { account } from '../../../session/session'
import ActionForm from '../../../steps/ActionForm.vue'
import { nameOf } from '../../../words/words'
import {
  ELECTION,
  findObstacle,
  PROCEDURES,
  suggestProcedure,
  withBackground,
  type Matter,
  type Procedure,
  emptySelection,
} from './matter'
import ScopeField from './ScopeField.vue'
import { t } from './words'

const NewSmallMatter = defineAsyncComponent(() => import('../consultation/NewSmallMatter.vue'))
const Convene = defineAsyncComponent(() => import('../assembly/Convene.vue'))
const NewElection = defineAsyncComponent(() => import('../election/NewElection.vue'))
const NewVote = defineAsyncComponent(() => import('../vote/NewVote.vue'))
const SubjectWarning = defineAsyncComponent(() => import('./SubjectWarning.vue'))

/** Asks what a matter is about and whom it concerns, proposes a procedure, and leads to its first form. */
const props = defineProps<{ topic?: TopicView }>()
const emit = defineEmits<{ started: [procedure: Procedure, id: string] }>()

const community = account.value!.community!
const { title = '', text = '', subject = '', topic_id = '' } = props.topic ?? {}
const form = useForm({
  draft: topic_id ? `matter ${topic_id}` : inThisTab('matter '),
  initial: {
    title,
    text,
    subject,
    selection: { ...emptySelection(), isEverybody: true },
    procedure: null as Procedure | null,
  },
})
const { values } = form
const places = ref<string[]>([])
const subjects = useQuery(() => '/topics/subjects').data
const showsProcedureForm = ref(false)

const circumstances = computed(() => {
  const code = values.subject
  const selected =
    code === ELECTION
      ? { code, hearing: false, of_owners: false }
      : subjects.value?.items.find(each => each.code === code)
  return (
    selected && { subject: selected, isEverybody: places.value.includes(community), isHeard: !!props.topic?.hearing_id }
  )
})
const suggestedProcedure = computed(() => circumstances.value && suggestProcedure(circumstances.value))
const isOffered = (each: Procedure): boolean =>
  (!props.topic || !['topic', 'hearing', 'election'].includes(each)) &&
  (usesPart('votes') || !['vote', 'election'].includes(each))
const procedureOptions = computed(() =>
  PROCEDURES.filter(isOffered).map(value => {
    const reason = circumstances.value && findObstacle(value, circumstances.value)
    return { value, isDisabled: !!reason, hint: reason ? t.obstacles[reason] : t.reasons[value] }
  }),
)
const isAllowed = (candidate?: Procedure | null): boolean =>
  procedureOptions.value.some(({ value, isDisabled }) => value === candidate && !isDisabled)
/** The user's choice, unless the subject rules it out; otherwise the suggestion. */
const procedure = computed({
  get: () => [values.procedure, suggestedProcedure.value].find(isAllowed) ?? null,
  set: selected => (values.procedure = selected),
})
const matter = computed<Matter>(() => {
  const { title, text, subject } = values
  return { title, text, subject, places: places.value, ...(topic_id && { topic_id }) }
})
const voteDefaults = computed(() => {
  const { title, text, subject } = values
  return { place: community, mode: 'secret', roll_kind: 'households', topic_id, title, text, topic_subject: subject }
})

function finish(createdId: string, started = procedure.value!) {
  emit('started', started, createdId)
  form.reset()
  showsProcedureForm.value = false
}

function openElection(electionId: string) {
  form.reset()
  navigate(`/elections/${electionId}`)
}

const beginsAsTopic = computed(() => procedure.value === 'topic' || procedure.value === 'hearing')
/** The topic that `submit` has created. If only its admission fails, a retry must not raise it again. */
let raisedTopicId = ''
async function submit() {
  if (!places.value.length && values.subject !== ELECTION) throw new FieldErrors({ places: t.needsPlaces })
  if (!beginsAsTopic.value) {
    showsProcedureForm.value = true
    return false
  }
  const { title, text, subject } = values
  raisedTopicId ||= (await form.post('/topics', { title, text: text || title, subject })).topic_id
  await form.post(url('/topics/{topic_id}/admission', { topic_id: raisedTopicId }), { reason: t.raisedByUs })
  finish(raisedTopicId)
  raisedTopicId = ''
}
</script>

<template>
  <div class="stack">
    <AppForm
      v-show="!showsProcedureForm"
      :form="form"
      :action="submit"
      :submit-label="beginsAsTopic ? t.publish : t.next"
      :aria-label="t.start"
    >
      <template v-if="!topic">
        <h2>{{ t.start }}</h2>
        <TextField v-model="values.title" name="title" :label="t.title" required v-bind="RaiseTopicLimits.title" />
        <TextField v-model="values.text" name="text" :label="t.text" v-bind="RaiseTopicLimits.text" rows="3" />
        <SelectField v-model="values.subject" name="subject" :label="t.subject" required>
          <option value="">{{ t.choose }}</option>
          <option v-if="usesPart('votes')" :value="ELECTION">{{ t.election }}</option>
          <option v-for="each in subjects?.items" :key="each.code" :value="each.code">{{ nameOf(each) }}</option>
        </SelectField>
        <SubjectWarning
          v-if="!showsProcedureForm && values.subject && values.subject !== ELECTION"
          :text="withBackground(values.title, values.text)"
          :subject="values.subject"
          :is-met="({ code }) => code === values.subject"
        />
      </template>
      <ScopeField v-show="values.subject !== ELECTION" v-model="values.selection" @resolved="places = $event" />
      <FormField v-if="values.subject !== ELECTION" v-slot="{ control }" :label="t.procedure" group>
        <label v-for="{ value, isDisabled, hint } in procedureOptions" :key="value" class="tick">
          <input v-model="procedure" type="radio" :name="control.id" :value="value" :disabled="isDisabled" required />
          <span>
            {{ t.procedures[value] }}
            <strong v-if="value === suggestedProcedure">{{ t.proposed }}</strong>
            <small v-if="isDisabled || value === procedure" class="soft">{{ hint }}</small>
          </span>
        </label>
      </FormField>
    </AppForm>
    <template v-if="showsProcedureForm">
      <div>
        <button type="button" class="button plain" @click="showsProcedureForm = false">{{ t.back }}</button>
      </div>
      <NewVote v-if="procedure === 'vote'" :matter="matter" @done="finish" />
      <Convene v-else-if="procedure === 'assembly'" :matter="matter" @done="finish" />
      <NewElection
        v-else-if="procedure === 'election'"
        :matter="matter"
        @done="finish"
        @convened="finish($event, 'assembly')"
        @recorded="openElection"
      />
      <ActionForm
        v-else-if="procedure === 'draft'"
        :view="{ given: voteDefaults }"
        step="draft"
        @done="finish(($event as VoteReceipt).vote_id)"
        @cancel="showsProcedureForm = false"
      />
      <NewSmallMatter v-else :matter="matter" :is-hearing="procedure === 'small_hearing'" @done="finish" />
    </template>
  </div>
</template>
