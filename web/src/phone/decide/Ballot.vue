<script setup lang="ts">
import { nextTick, ref } from 'vue'
import { useAction } from '../../api/action'
import { Problem } from '../../api/call'
import type { EntitlementView, VoteView } from '../../api/types'
import VoteThresholds from '../../decisions/result/VoteThresholds.vue'
import DoubtedSubjects from '../../decisions/vote/DoubtedSubjects.vue'
import { t } from '../../decisions/vote/words'
import AppForm from '../../forms/AppForm.vue'
import { useForm, FieldErrors } from '../../forms/form'
import FormField from '../../forms/FormField.vue'
import { formatDateTime, formatRelative } from '../../time/format'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import { castBallot, BallotStorageError } from './ballots'

/** The ballot, in two steps: choose, then confirm and cast. */
const props = defineProps<{ vote: VoteView; entitlement: EntitlementView }>()
const emit = defineEmits<{ cast: []; failed: [] }>()

const form = useForm({ draft: false, initial: { choice: [] as string[] }, keepValues: true })
const { values } = form
const isConfirming = ref(false)
const sending = useAction()
const heading = ref<HTMLElement>()
const optionLabel = (option: string): string =>
  props.vote.candidates.find(({ code }) => code === option)?.name ?? t.options[option] ?? option

function choose(option: string) {
  if (props.vote.seats === 1) values.choice = [option]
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
  if (!values.choice.length) throw new FieldErrors({ choice: t.chooseOne })
  if (values.choice.length > props.vote.seats) throw new FieldErrors({ choice: t.tooMany(props.vote.seats) })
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
    <div class="paper">
      <p>{{ vote.title }}</p>
      <strong v-for="option in values.choice" :key="option">{{ optionLabel(option) }}</strong>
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
    <p class="user-text">{{ vote.text }}</p>
    <DoubtedSubjects v-if="vote.doubted_subjects?.length" :codes="vote.doubted_subjects" />
    <dl>
      <div>
        <dt>{{ t.who }}</dt>
        <dd>{{ t.electors[vote.roll_kind] }}</dd>
      </div>
      <div v-if="vote.closes_at">
        <dt>{{ t.untilWhen }}</dt>
        <dd>
          {{ formatDateTime(vote.closes_at) }}
          <strong class="left">{{ formatRelative(Date.parse(vote.closes_at)) }}</strong>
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
    <p v-if="entitlement.by_mandate" class="note">{{ t.byMandate }}</p>
    <p v-if="entitlement.co_owner" class="note">{{ t.answerHow[entitlement.co_owner] }}</p>
    <FormField v-slot="{ control }" name="choice" label="" group>
      <legend>
        {{ t.choice }}
        <small v-if="vote.seats > 1" class="soft">{{ t.upTo(vote.seats) }}</small>
      </legend>
      <label v-for="option in vote.options" :key="option">
        <input
          :checked="values.choice.includes(option)"
          class="unseen"
          :type="vote.seats > 1 ? 'checkbox' : 'radio'"
          name="choice"
          :value="option"
          :aria-describedby="control['aria-describedby']"
          @change="choose(option)"
        />
        <span>{{ optionLabel(option) }}</span>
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
