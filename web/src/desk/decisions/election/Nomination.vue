<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useAction } from '../../../api/action'
import { read } from '../../../api/answers'
import { Problem } from '../../../api/call'
import { api } from '../../../api/client'
import { url } from '../../../api/routes'
import type { VoteView } from '../../../api/types'
import { draft } from '../../../forms/legacyDraft'
import ErrorMessage from '../../../ui/ErrorMessage.vue'
import ElectorField from './ElectorField.vue'
import type { Elector } from './electors'
import { markOf } from './labels'
import { otherPostWarning } from './posts'
import { t } from './words'

/** 提名: the list of candidates. It stays on this device after it is published, so that it can be corrected. */
const props = defineProps<{
  vote: VoteView
  /** The other elections of the same committee. */
  others: VoteView[]
}>()
const emit = defineEmits<{ done: [] }>()

interface Nominee extends Elector {
  by?: 'party' | 'electors'
  nominators: Elector[]
  /** What the committee has typed to tell namesakes apart. */
  mark?: string
}

const FEWEST_NOMINATORS = 10
const { fields } = draft<{ nominees: Nominee[] }>(`candidates ${props.vote.vote_id}`, { nominees: [] }, [])
const nominees = computed(() => fields.value.nominees)
const isRunOff = props.vote.subject === 'run_off'
const sending = useAction()
const twice = ref('')
const { repeats } = props.vote
const before = repeats ? read(() => url('/votes/{vote_id}', { vote_id: repeats })).answer : null
const stoodBefore = computed(() => before?.value?.candidates.filter(each => !each.withdrawn) ?? [])
const warningsOf = (people: { name: string }[]): string[] =>
  people.flatMap(each => otherPostWarning(each, props.others) || [])

function add<Some extends Elector>(list: Some[], one: Some) {
  twice.value = list.some(({ account }) => account === one.account) ? t.twice(one.name) : ''
  if (!twice.value) list.push(one)
}

/** Ballots list candidates in the order of their codes. */
const codeOf = (place: number): string => `c${String(place + 1).padStart(2, '0')}`
const hasNamesake = (one: Nominee): boolean => nominees.value.some(each => each !== one && each.name === one.name)
const markFor = (one: Nominee): string => one.mark ?? markOf(one, nominees.value, t.born)
const labelOf = (one: Nominee): string =>
  hasNamesake(one) && markFor(one).trim() ? t.namesake(one.name, markFor(one).trim()) : one.name
watch(
  () => nominees.value.length,
  () => (sending.error = ''),
)
const candidates = () =>
  nominees.value.map((each, place) => ({
    code: codeOf(place),
    name: labelOf(each),
    account: each.account,
    nominated_by: each.by!,
    nominators: each.by === 'electors' ? each.nominators.map(({ account }) => account) : [],
  }))

function lack(): string {
  if (nominees.value.length <= props.vote.seats) return t.tooFew(props.vote.seats)
  const alike = nominees.value.find((one, at, all) => all.findIndex(each => labelOf(each) === labelOf(one)) < at)
  if (alike) return t.alike(alike.name)
  const open = nominees.value.find(({ by }) => !by)
  if (open) return t.whoNominated(labelOf(open))
  const short = nominees.value.find(({ by, nominators }) => by === 'electors' && nominators.length < FEWEST_NOMINATORS)
  return short ? t.tooFewNominators(short.name, FEWEST_NOMINATORS - short.nominators.length) : ''
}

const keep = () =>
  sending.run(
    async () => {
      await api.post(url('/votes/{vote_id}/candidates', props.vote), { candidates: [] })
      emit('done')
    },
    error => {
      const about = error instanceof Problem && stoodBefore.value.find(({ code }) => code === error.faults.candidate)
      if (about) sending.error = t.about(about.name, error.message)
    },
  )

function submit() {
  sending.error = isRunOff ? '' : lack()
  if (sending.error) return
  void sending.run(
    async () => {
      await api.post(url('/votes/{vote_id}/candidates', props.vote), { candidates: candidates() })
      emit('done')
    },
    error => {
      const about = error instanceof Problem && candidates().find(({ code }) => code === error.faults.candidate)
      if (about) sending.error = t.about(about.name, error.message)
    },
  )
}
</script>

<template>
  <form class="election" novalidate @submit.prevent="submit">
    <p v-if="isRunOff">{{ t.runOffCandidates }}</p>
    <template v-else>
      <template v-if="stoodBefore.length && !vote.candidates.length">
        <p>{{ t.stoodBefore(stoodBefore.map(each => each.name)) }}</p>
        <p v-for="(warning, at) in warningsOf(stoodBefore)" :key="at" class="warning" role="note">{{ warning }}</p>
        <div><button type="button" class="button" :disabled="sending.busy" @click="keep">{{ t.keep }}</button></div>
      </template>
      <p class="soft">{{ vote.candidates.length ? t.replaces : t.nominationHow(vote.seats) }}</p>
      <ol v-if="nominees.length" class="people" :aria-label="t.nominees">
        <li v-for="(each, place) in nominees" :key="each.account">
          <div class="beside">
            <strong>{{ each.name }}</strong><span class="soft">{{ each.home }}</span>
            <button type="button" class="button plain last" @click="nominees.splice(place, 1)">{{ t.remove }}</button>
          </div>
          <p v-if="otherPostWarning(each, others)" class="warning" role="status">{{ otherPostWarning(each, others) }}</p>
          <template v-if="hasNamesake(each)">
            <label class="asked">{{ t.mark }}<input class="input" :value="markFor(each)" @input="each.mark = ($event.target as HTMLInputElement).value"></label>
            <p class="soft">{{ t.onBallot(labelOf(each)) }}</p>
          </template>
          <div class="beside">
            <label v-for="(name, by) in t.nominatedBy" :key="by"><input v-model="each.by" type="radio" :name="`by ${place}`" :value="by"> {{ name }}</label>
          </div>
          <template v-if="each.by === 'electors'">
            <div class="beside">
              <button v-for="(one, at) in each.nominators" :key="one.account" type="button" class="button plain" @click="each.nominators.splice(at, 1)">{{ t.without(one.name, one.home) }}</button>
            </div>
            <ElectorField :roll-id="vote.roll!.roll_id" :label="t.addNominator(each.nominators.length)" :reason="t.reasons.candidate" @pick="add(each.nominators, $event)" />
          </template>
        </li>
      </ol>
      <ElectorField :roll-id="vote.roll!.roll_id" :label="t.addCandidate" :reason="t.reasons.candidate" @pick="add(nominees, { ...$event, nominators: [] })" />
      <p v-if="twice" role="status">{{ twice }}</p>
    </template>
    <ErrorMessage :error="sending.error" />
    <div><button class="button main" :disabled="sending.busy">{{ t.publishCandidates }}</button></div>
  </form>
</template>
