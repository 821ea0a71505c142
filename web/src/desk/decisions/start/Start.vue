<script setup lang="ts">
import { computed, defineAsyncComponent, ref, useId, watch } from 'vue'
import { useAction } from '../../../api/action'
import { read } from '../../../api/answers'
import { api } from '../../../api/client'
import { RaiseTopicLimits } from '../../../api/lengths'
import { url } from '../../../api/routes'
import type { TopicView, VoteReceipt } from '../../../api/types'
import { draft } from '../../../forms/legacyDraft'
import { inThisTab } from '../../../forms/tab'
import { account } from '../../../session/session'
import ActionForm from '../../../steps/ActionForm.vue'
import ErrorMessage from '../../../ui/ErrorMessage.vue'
import { nameOf } from '../../../words/words'
import Concerned from './Concerned.vue'
import { ELECTION, obstacle, PROCEDURES, proposal, withBackground, type Matter, type Procedure } from './matter'
import { t } from './words'

const Begin = defineAsyncComponent(() => import('../consultation/Begin.vue'))
const Convene = defineAsyncComponent(() => import('../assembly/Convene.vue'))
const Elect = defineAsyncComponent(() => import('../election/Elect.vue'))
const NewVote = defineAsyncComponent(() => import('../vote/NewVote.vue'))
const SubjectWarning = defineAsyncComponent(() => import('./SubjectWarning.vue'))

/** Asks what a matter is about and whom it concerns, proposes a procedure, and leads to its first form. */
const props = defineProps<{ topic?: TopicView }>()
const emit = defineEmits<{ begun: [procedure: Procedure, id: string] }>()

const id = useId()
const community = account.value!.community!
const { title = '', text = '', subject = '', topic_id = '' } = props.topic ?? {}
const { fields, clear } = draft(topic_id ? `matter ${topic_id}` : inThisTab('matter '), { title, text, subject }, [])
const places = ref<string[]>([])
const subjects = read(() => '/topics/subjects').answer
const procedure = ref<Procedure>()
const isBegun = ref(false)
const sending = useAction()

const circumstances = computed(() => {
  const code = fields.value.subject
  const found =
    code === ELECTION
      ? { code, hearing: false, of_owners: false }
      : subjects.value?.items.find(each => each.code === code)
  return found && { subject: found, isEverybody: places.value.includes(community), isHeard: !!props.topic?.hearing_id }
})
const proposed = computed(() => circumstances.value && proposal(circumstances.value))
/** What somebody has chosen stays, unless the subject bars it. */
const isChosen = ref(false)
watch(proposed, one => isChosen.value || (procedure.value = one), { immediate: true })
const offered = computed(() =>
  PROCEDURES.filter(each => !props.topic || !['topic', 'hearing', 'election'].includes(each)).map(each => {
    const why = circumstances.value && obstacle(each, circumstances.value)
    return { each, isBarred: !!why, sentence: why ? t.obstacles[why] : t.reasons[each] }
  }),
)
watch(offered, all => {
  const isOpen = (wanted?: Procedure): boolean => all.some(one => one.each === wanted && !one.isBarred)
  if (isOpen(procedure.value)) return
  procedure.value = isOpen(proposed.value) ? proposed.value : undefined
  isChosen.value = false
})
const matter = computed<Matter>(() => ({ ...fields.value, places: places.value, ...(topic_id && { topic_id }) }))
const givenToDraft = computed(() => ({
  ...{ place: community, mode: 'secret', roll_kind: 'households', topic_id },
  ...{ title: fields.value.title, text: fields.value.text, topic_subject: fields.value.subject },
}))

function done(begunId: string) {
  emit('begun', procedure.value!, begunId)
  clear()
  isBegun.value = isChosen.value = false
}

const beginsAsTopic = computed(() => procedure.value === 'topic' || procedure.value === 'hearing')
/** A topic that was raised is not raised again when its admission has to be repeated. */
let raised = ''
async function goOn() {
  if (!places.value.length) throw new Error(t.needsPlaces)
  if (!beginsAsTopic.value) return void (isBegun.value = true)
  raised ||= (await api.post('/topics', { ...fields.value, text: fields.value.text || fields.value.title })).topic_id
  await api.post(url('/topics/{topic_id}/admission', { topic_id: raised }), { reason: t.raisedByUs })
  done(raised)
  raised = ''
}
</script>

<template>
  <div class="stack">
    <form v-show="!isBegun" class="stack" :aria-label="t.start" @submit.prevent="sending.run(goOn)">
      <template v-if="!topic">
        <h2>{{ t.start }}</h2>
        <label class="field"><span class="label">{{ t.title }}</span><input v-model="fields.title" class="input" :readonly="sending.busy" required v-bind="RaiseTopicLimits.title"></label>
        <label class="field"><span class="label">{{ t.text }}</span><textarea v-model="fields.text" class="input" :readonly="sending.busy" v-bind="RaiseTopicLimits.text" /></label>
        <div class="field">
          <label :for="`${id}subject`">{{ t.subject }}</label>
          <select :id="`${id}subject`" v-model="fields.subject" class="input" required>
            <option value="">{{ t.choose }}</option>
            <option :value="ELECTION">{{ t.election }}</option>
            <option v-for="each in subjects?.items" :key="each.code" :value="each.code">{{ nameOf(each) }}</option>
          </select>
        </div>
        <SubjectWarning v-if="!isBegun && fields.subject && fields.subject !== ELECTION" :text="withBackground(fields.title, fields.text)" :subject="fields.subject" :is-met="({ code }) => code === fields.subject" />
      </template>
      <Concerned v-show="fields.subject !== ELECTION" @chosen="places = $event" />
      <fieldset class="field">
        <legend>{{ t.procedure }}</legend>
        <label v-for="{ each, isBarred, sentence } in offered" :key="each" class="tick">
          <input v-model="procedure" type="radio" :name="`${id}procedure`" :value="each" :disabled="isBarred" required @change="isChosen = true">
          <span>{{ t.procedures[each] }} <strong v-if="each === proposed">{{ t.proposed }}</strong><small v-if="isBarred || each === procedure" class="soft">{{ sentence }}</small></span>
        </label>
      </fieldset>
      <ErrorMessage :error="sending.error" />
      <button class="button main" :disabled="sending.busy">{{ beginsAsTopic ? t.publish : t.next }}</button>
    </form>
    <template v-if="isBegun">
      <div><button type="button" class="button plain" @click="isBegun = false">{{ t.back }}</button></div>
      <NewVote v-if="procedure === 'vote'" :matter="matter" @done="done" />
      <Convene v-else-if="procedure === 'assembly'" :matter="matter" @done="done" />
      <Elect v-else-if="procedure === 'election'" :matter="matter" @done="done" />
      <ActionForm v-else-if="procedure === 'draft'" :view="{ given: givenToDraft }" step="draft" @done="done(($event as VoteReceipt).vote_id)" @cancel="isBegun = false" />
      <Begin v-else :matter="matter" :is-hearing="procedure === 'small_hearing'" @done="done" />
    </template>
  </div>
</template>
