<script setup lang="ts">
import { computed, nextTick, ref } from 'vue'
import { useAction } from '../../api/action'
import { Problem } from '../../api/call'
import type { EntitlementView, VoteView } from '../../api/types'
import { paperParts, type PaperOption, type PaperPart } from '../../decisions/boxes/paper'
import { t as boxWords } from '../../decisions/boxes/words'
import { t as noticeWords } from '../../decisions/notice/words'
import VoteThresholds from '../../decisions/result/VoteThresholds.vue'
import DoubtedSubjects from '../../decisions/vote/DoubtedSubjects.vue'
import { t } from '../../decisions/vote/words'
import AppForm from '../../forms/AppForm.vue'
import { useForm, FieldErrors } from '../../forms/form'
import FormField from '../../forms/FormField.vue'
import { formatDateTime, formatRelative } from '../../time/format'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import BallotOwner from './BallotOwner.vue'
import { castBallot, BallotStorageError } from './ballots'

/** The ballot, in two steps: choose, then confirm and cast. */
const props = defineProps<{ vote: VoteView; entitlement: EntitlementView }>()
const emit = defineEmits<{ cast: []; failed: [] }>()

const form = useForm({ draft: false, initial: { choice: [] as string[] }, keepValues: true })
const { values } = form
const isConfirming = ref(false)
const sending = useAction()
const heading = ref<HTMLElement>()
const parts = computed(() => paperParts(props.vote))
const closesAt = computed(() => props.vote.online_until ?? props.vote.closes_at)
const fieldName = ({ post }: PaperPart): string => post ?? 'choice'
const chosenIn = ({ options }: PaperPart): PaperOption[] => options.filter(({ code }) => values.choice.includes(code))
/** A post can be left blank, so its marks must be removable, which radio buttons are not. */
const isRadio = ({ post, seats }: PaperPart): boolean => seats === 1 && !post

function choose(part: PaperPart, option: string) {
  if (isRadio(part)) values.choice = [option]
  else if (values.choice.includes(option)) values.choice = values.choice.filter(each => each !== option)
  else values.choice.push(option)
}

function setConfirming(confirming: boolean) {
  sending.error = ''
  isConfirming.value = confirming
  scrollTo(0, 0)
  void nextTick(() => heading.value?.focus())
}

function reviewChoice() {
  if (!values.choice.length) throw new FieldErrors({ [fieldName(parts.value[0]!)]: t.chooseOne })
  const overfull = parts.value.filter(part => chosenIn(part).length > part.seats)
  if (overfull.length)
    throw new FieldErrors(Object.fromEntries(overfull.map(each => [fieldName(each), t.tooMany(each.seats)])))
  setConfirming(true)
}

async function send() {
  await castBallot(props.vote, props.entitlement, [...values.choice])
  emit('cast')
}

function onSendError(error: unknown) {
  const { co_owner } = props.entitlement
  if (error instanceof BallotStorageError) sending.error = t.notKept
  else if (co_owner && error instanceof Problem && error.code === 'participated') sending.error = t.refusedBy[co_owner]
  emit('failed')
}
</script>

<template>
  <section v-if="isConfirming">
    <h1 ref="heading" tabindex="-1">{{ t.youChoose }}</h1>
    <BallotOwner :entitlement="entitlement" />
    <div class="paper">
      <p>{{ vote.title }}</p>
      <template v-for="part in parts" :key="fieldName(part)">
        <p v-if="part.post">{{ boxWords.posts[part.post] }}</p>
        <strong v-for="{ code, name } in chosenIn(part)" :key="code">{{ name }}</strong>
        <strong v-if="!chosenIn(part).length">{{ t.options.abstain }}</strong>
      </template>
    </div>
    <p v-if="!entitlement.co_owner">{{ t.final }}</p>
    <ErrorMessage :error="sending.error" />
    <button type="button" class="button main" :disabled="sending.busy" @click="sending.run(send, onSendError)">
      {{ t.cast }}
    </button>
    <button type="button" class="button plain" :disabled="sending.busy" @click="setConfirming(false)">
      {{ t.chooseAgain }}
    </button>
  </section>
  <AppForm v-else :form="form" :action="reviewChoice">
    <h1 ref="heading" tabindex="-1">{{ vote.title }}</h1>
    <p v-if="vote.text !== vote.title" class="user-text">{{ vote.text }}</p>
    <DoubtedSubjects v-if="vote.doubted_subjects?.length" :codes="vote.doubted_subjects" />
    <dl>
      <div>
        <dt>{{ t.who }}</dt>
        <dd>{{ t.electors[vote.roll_kind] }}</dd>
      </div>
      <div v-if="closesAt">
        <dt>{{ t.untilWhen }}</dt>
        <dd>
          {{ formatDateTime(closesAt) }}
          <strong class="left">{{ formatRelative(Date.parse(closesAt)) }}</strong>
        </dd>
      </div>
      <div>
        <dt>{{ t.modes[vote.mode] }}</dt>
        <dd>
          {{ t.protects[vote.mode] }}
          <span>{{ t.doesNot[vote.mode] }}</span>
        </dd>
      </div>
    </dl>
    <BallotOwner :entitlement="entitlement" />
    <p v-if="entitlement.by_mandate">{{ t.byMandate }}</p>
    <p v-if="entitlement.co_owner" class="note">{{ t.answerHow[entitlement.co_owner] }}</p>
    <p v-if="vote.posts?.length" class="note">{{ t.writeInOnPaper }}</p>
    <p v-if="vote.min_online_ballots" class="note">{{ noticeWords.minimum(vote.min_online_ballots) }}</p>
    <FormField v-for="part in parts" v-slot="{ control }" :key="fieldName(part)" :name="fieldName(part)" label="" group>
      <legend>
        {{ part.post ? boxWords.posts[part.post] : t.choice }}
        <small v-if="!isRadio(part)" class="soft">{{ t.upTo(part.seats) }}</small>
      </legend>
      <label v-for="{ code, name } in part.options" :key="code">
        <input
          :checked="values.choice.includes(code)"
          class="unseen"
          :type="isRadio(part) ? 'radio' : 'checkbox'"
          name="choice"
          :value="code"
          :aria-describedby="control['aria-describedby']"
          @change="choose(part, code)"
        />
        <span>{{ name }}</span>
      </label>
    </FormField>
    <button class="button main">{{ t.goOn }}</button>
    <VoteThresholds class="soft" :vote="vote" />
  </AppForm>
</template>

<style scoped>
section {
  display: grid;
  gap: var(--gap-4);
}
h1:focus {
  outline: 0;
}
dl div {
  display: grid;
  gap: 0 var(--gap-3);
  padding: var(--gap-2) 0;
  border-top: 1px solid var(--line);
  grid-template-columns: 4.5em 1fr;
}
dl div:last-child {
  border-bottom: 1px solid var(--line);
}
dt {
  color: var(--ink-soft);
}
dd span {
  display: block;
}
.left {
  color: var(--lantern);
  font-weight: 600;
}
:root[data-elder] dl div {
  grid-template-columns: 1fr;
}
.note {
  padding: var(--gap-3) var(--gap-4);
  border-radius: var(--round);
  background: var(--lantern-pale);
  color: var(--lantern);
}
fieldset {
  gap: var(--gap-3);
}
label {
  position: relative;
  cursor: pointer;
}
label span {
  display: flex;
  align-items: center;
  gap: var(--gap-3);
  min-height: 3.75rem;
  padding: var(--gap-2) var(--gap-4);
  border: 1px solid var(--edge);
  border-radius: var(--round);
  background: var(--paper);
  font-size: var(--size-l);
  font-weight: 600;
}
label span::before {
  flex: none;
  width: 1.5rem;
  height: 1.5rem;
  border: 2px solid var(--edge);
  border-radius: 50%;
  content: '';
}
[type='checkbox'] + span::before {
  border-radius: 4px;
}
input:checked + span {
  border-color: var(--river);
  background: var(--river-pale);
  box-shadow: inset 0 0 0 1px var(--river);
}
input:checked + span::before {
  border-color: var(--river);
  background: radial-gradient(circle, var(--river) 0 45%, transparent 50%);
}
input:focus-visible + span {
  outline: 3px solid var(--river);
  outline-offset: 2px;
}
.button.main {
  min-height: 3.25rem;
  font-size: var(--size-l);
}
.paper {
  display: grid;
  gap: var(--gap-4);
  padding: var(--gap-6);
  border-radius: var(--rounder);
  background: var(--paper);
  color: var(--ink-soft);
}
.paper strong {
  color: var(--ink);
  font-size: var(--size-xxl);
  line-height: 1.25;
  overflow-wrap: anywhere;
}
</style>
