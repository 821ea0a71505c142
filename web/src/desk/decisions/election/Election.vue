<script setup lang="ts">
import { computed, ref } from 'vue'
import type { DecisionAction, VoteView } from '../../../api/types'
import { allows } from '../../../decisions/actions'
import Candidates from '../../../elections/round/Candidates.vue'
import { t as mandateWords } from '../../../elections/mandates/words'
import { hasRole } from '../../../session/session'
import CorrectionForm from './CorrectionForm.vue'
import NextRoundForm from './NextRoundForm.vue'
import '../../../decisions/decisions.css'
import { STATES_BEFORE_NOTICE } from '../vote/announcing'
import Mandates from '../../../elections/mandates/Mandates.vue'
import Nomination from './Nomination.vue'
import Winners from './Winners.vue'
import { t } from './words'

/** The election-specific part of a vote's page: candidates, proxies, winners and run-off. A whole committee's has its own page. */
const props = defineProps<{ vote: VoteView; actions: DecisionAction[] }>()
const emit = defineEmits<{ changed: [] }>()

const isAvailable = (step: string): boolean => allows(props.actions, step)
const isFinal = computed(() => ['certified', 'rejected'].includes(props.vote.state))
/** A run-off is due, or an election missed its quorum and must be repeated. */
const needsNextRound = computed(() =>
  isFinal.value ? !!props.vote.run_off : props.vote.state === 'failed_quorum' && props.vote.subject !== 'recall',
)
const isCorrectable = computed(
  () =>
    hasRole('committee') &&
    props.vote.subject === 'election' &&
    ['draft', ...STATES_BEFORE_NOTICE].includes(props.vote.state),
)
const isEditingElection = ref(false)
const isEditingCandidates = ref(false)

function finishNomination() {
  isEditingCandidates.value = false
  emit('changed')
}
</script>

<template>
  <div class="stack">
    <section
      v-if="
        vote.subject !== 'recall' && isAvailable('name_candidates') && (isEditingCandidates || !vote.candidates.length)
      "
      class="next"
    >
      <h3 class="subheading">{{ t.nominate }}</h3>
      <Nomination :vote="vote" @done="finishNomination" />
    </section>
    <template v-if="isCorrectable">
      <CorrectionForm
        v-if="isEditingElection"
        :vote="vote"
        @changed="emit('changed')"
        @done="isEditingElection = false"
      />
      <div v-else>
        <button type="button" class="button" @click="isEditingElection = true">{{ t.correctElection }}</button>
      </div>
    </template>
    <Winners v-if="isFinal" :vote="vote" />
    <NextRoundForm v-if="needsNextRound && hasRole('committee')" :vote="vote" @started="emit('changed')" />
    <template v-if="vote.candidates.length && !isFinal">
      <Candidates :vote="vote" :actions="actions" @changed="emit('changed')" />
      <div v-if="isAvailable('name_candidates') && !isEditingCandidates && vote.subject === 'election'">
        <button type="button" class="button" @click="isEditingCandidates = true">{{ t.correct }}</button>
      </div>
    </template>
    <details
      v-if="
        vote.roll_kind !== 'representatives' &&
        (isAvailable('give_mandate') || (vote.opens_at && isAvailable('revoke_mandate')))
      "
    >
      <summary>{{ mandateWords.mandates }}</summary>
      <Mandates :vote="vote" @changed="emit('changed')" />
    </details>
  </div>
</template>
