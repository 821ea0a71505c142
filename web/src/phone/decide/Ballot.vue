<script setup lang="ts">
import { computed, nextTick, ref } from 'vue'
import { useAction } from '../../api/action'
import { Problem } from '../../api/call'
import type { EntitlementView, VoteView } from '../../api/types'
import Turnout from '../../decisions/result/Turnout.vue'
import DoubtedSubjects from '../../decisions/vote/DoubtedSubjects.vue'
import { t } from '../../decisions/vote/words'
import { formatDateTime, formatRelative } from '../../time/format'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import { cast, NotKept, type StoredBallot } from './ballots'

/** One question: read and choose, look at it once more, cast it. */
const props = defineProps<{ vote: VoteView; entitlement: EntitlementView }>()
const emit = defineEmits<{ cast: [kept: StoredBallot]; refused: [] }>()

const chosen = ref<string[]>([])
const isSure = ref(false)
const sending = useAction()
const heading = ref<HTMLElement>()
const nameOf = (option: string): string =>
  props.vote.candidates.find(({ code }) => code === option)?.name ?? t.options[option] ?? option
const options = computed(() => props.vote.options.map(option => ({ option, name: nameOf(option) })))

function choose(option: string) {
  sending.error = ''
  if (props.vote.seats === 1) chosen.value = [option]
  else if (chosen.value.includes(option)) chosen.value = chosen.value.filter(each => each !== option)
  else chosen.value.push(option)
}

function turn(confirming: boolean) {
  sending.error = ''
  if (confirming && !chosen.value.length) sending.error = t.chooseOne
  else if (chosen.value.length > props.vote.seats) sending.error = t.tooMany(props.vote.seats)
  if (sending.error) return
  isSure.value = confirming
  scrollTo(0, 0)
  void nextTick(() => heading.value?.focus())
}

async function send() {
  await sending.run(
    async () => {
      emit('cast', await cast(props.vote, props.entitlement, [...chosen.value]))
    },
    error => {
      const { co_owner: other } = props.entitlement
      const isSettled = other && error instanceof Problem && error.code === 'participated'
      if (error instanceof NotKept) sending.error = t.notKept
      else if (isSettled) sending.error = t.refusedBy[other]
      emit('refused')
    },
  )
}
</script>

<template>
  <section v-if="isSure">
    <h1 ref="heading" tabindex="-1">{{ t.youChoose }}</h1>
    <div class="paper">
      <p>{{ vote.title }}</p>
      <strong v-for="option in chosen" :key="option">{{ nameOf(option) }}</strong>
    </div>
    <p v-if="!entitlement.co_owner">{{ t.final }}</p>
    <ErrorMessage :error="sending.error" />
    <button type="button" class="button main" :disabled="sending.busy" @click="send">{{ t.cast }}</button>
    <button type="button" class="button plain" :disabled="sending.busy" @click="turn(false)">{{ t.chooseAgain }}</button>
  </section>
  <form v-else novalidate @submit.prevent="turn(true)">
    <h1 ref="heading" tabindex="-1">{{ vote.title }}</h1>
    <p class="text">{{ vote.text }}</p>
    <DoubtedSubjects v-if="vote.doubted_subjects?.length" :codes="vote.doubted_subjects" />
    <dl>
      <div><dt>{{ t.who }}</dt><dd>{{ t.electors[vote.roll_kind] }}</dd></div>
      <div v-if="vote.closes_at"><dt>{{ t.untilWhen }}</dt><dd>{{ formatDateTime(vote.closes_at) }} <strong class="left">{{ formatRelative(Date.parse(vote.closes_at)) }}</strong></dd></div>
      <div><dt>{{ t.modes[vote.mode] }}</dt><dd>{{ t.protects[vote.mode] }}<span>{{ t.doesNot[vote.mode] }}</span></dd></div>
    </dl>
    <p v-if="entitlement.by_mandate" class="note">{{ t.byMandate }}</p>
    <p v-if="entitlement.co_owner" class="note">{{ t.answerHow[entitlement.co_owner] }}</p>
    <fieldset :aria-describedby="sending.error ? 'fault' : undefined">
      <legend>{{ t.choice }}<small v-if="vote.seats > 1" class="soft">{{ t.upTo(vote.seats) }}</small></legend>
      <label v-for="{ option, name } in options" :key="option">
        <input :checked="chosen.includes(option)" class="unseen" :type="vote.seats > 1 ? 'checkbox' : 'radio'" name="choice" :value="option" @change="choose(option)">
        <span>{{ name }}</span>
      </label>
    </fieldset>
    <p v-if="sending.error" id="fault" class="fault" role="alert">{{ sending.error }}</p>
    <button class="button main">{{ t.goOn }}</button>
    <Turnout class="soft" :vote="vote" />
  </form>
</template>

<style scoped>
section,
form {
  display: grid;
  gap: var(--gap-4);
}
h1:focus {
  outline: 0;
}
.text {
  white-space: pre-wrap;
  overflow-wrap: anywhere;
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
  display: grid;
  gap: var(--gap-3);
}
legend {
  padding: 0;
  font-weight: 600;
}
legend small {
  margin-left: var(--gap-2);
  font-weight: 400;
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
