<script setup lang="ts">
import { computed, ref } from 'vue'
import { useAction, errorMessage } from '../../../api/action'
import { url } from '../../../api/routes'
import type { CandidateView, DecisionAction, VoteView } from '../../../api/types'
import { hasRole } from '../../../session/session'
import ErrorMessage from '../../../ui/ErrorMessage.vue'
import Again from './Again.vue'
import Correct from './Correct.vue'
import './election.css'
import { api } from '../../../api/client'
import { BEFORE_NOTICE } from '../vote/announcing'
import Mandates from './Mandates.vue'
import Members from './Members.vue'
import Nomination from './Nomination.vue'
import { postOf, readElections, withLaterObjection } from './posts'
import Posts from './Posts.vue'
import { t } from './words'

/** What an election adds to the page of a vote: candidates, mandates, the members, the run-off, and the other posts. */
const props = defineProps<{ vote: VoteView; actions: DecisionAction[] }>()
const emit = defineEmits<{ changed: [] }>()

const offers = (step: string): boolean => props.actions.some(each => each.step === step && !each.lacks?.length)
const isFinal = computed(() => ['certified', 'rejected'].includes(props.vote.state))
const goesOn = computed(() =>
  isFinal.value ? !!props.vote.run_off : props.vote.state === 'failed_quorum' && props.vote.subject !== 'recall',
)
const isCorrectable = computed(
  () =>
    hasRole('committee') && props.vote.subject === 'election' && ['draft', ...BEFORE_NOTICE].includes(props.vote.state),
)
const committee =
  props.vote.office === 'committee' && hasRole('committee')
    ? readElections(props.vote.community, Date.parse(props.vote.drafted_at))
    : null
/** This page has the latest state of its own election. */
const elections = computed(() =>
  committee?.answer.value
    ?.map(each => (each.vote_id === props.vote.vote_id ? props.vote : each))
    .filter(({ state }) => state !== 'voided'),
)
const others = computed(() => elections.value?.filter(each => each.vote_id !== props.vote.vote_id) ?? [])
const objected = computed(() => props.vote.state === 'roll_published' && withLaterObjection(props.vote, others.value))
const correctsDraft = ref(false)
const isCorrecting = ref(false)
const sending = useAction()

function named() {
  isCorrecting.value = false
  emit('changed')
}

const withdraw = ({ code, name }: CandidateView) =>
  confirm(t.reallyWithdraw(name)) &&
  sending.run(async () => {
    await api.post(url('/votes/{vote_id}/candidates/withdrawals', props.vote), { candidate: code })
    emit('changed')
  })
</script>

<template>
  <div class="election">
    <p v-if="objected" class="warning" role="note">{{ t.rollOutdated(objected.title) }}</p>
    <section v-if="vote.subject !== 'recall' && offers('name_candidates') && (isCorrecting || !vote.candidates.length)" class="next">
      <h3>{{ t.nominate }}</h3>
      <Nomination :vote="vote" :others="others" @done="named" />
    </section>
    <template v-if="isCorrectable">
      <Correct v-if="correctsDraft" :vote="vote" @changed="emit('changed')" @done="correctsDraft = false" />
      <div v-else><button type="button" class="button" @click="correctsDraft = true">{{ t.correctElection }}</button></div>
    </template>
    <Members v-if="isFinal" :vote="vote" />
    <Again v-if="goesOn && hasRole('committee')" :vote="vote" @begun="emit('changed')" />
    <Posts v-if="elections && postOf(vote) !== 'all'" :vote="vote" :elections="elections" @begun="emit('changed')" />
    <p v-else-if="committee?.problem.value" class="fault">{{ errorMessage(committee.problem.value) }}</p>
    <section v-if="vote.candidates.length && !isFinal" class="election" :aria-label="t.candidates">
      <h3>{{ t.candidatesFor(vote.seats) }}</h3>
      <ol class="people">
        <li v-for="each in vote.candidates" :key="each.code">
          <div class="beside">
            <strong>{{ each.name }}</strong><span class="soft">{{ each.withdrawn ? t.withdrawn : t.nominatedBy[each.nominated_by] }}</span>
            <button v-if="offers('withdraw_candidate') && !each.withdrawn" type="button" class="button plain last" :disabled="sending.busy" @click="withdraw(each)">{{ t.withdraw }}</button>
          </div>
        </li>
      </ol>
      <ErrorMessage :error="sending.error" />
      <div v-if="offers('name_candidates') && !isCorrecting && vote.subject === 'election'"><button type="button" class="button" @click="isCorrecting = true">{{ t.correct }}</button></div>
    </section>
    <details v-if="offers('give_mandate') || (vote.opens_at && offers('revoke_mandate'))">
      <summary>{{ t.mandates }}</summary>
      <Mandates :vote="vote" @changed="emit('changed')" />
    </details>
  </div>
</template>
