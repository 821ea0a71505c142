<script setup lang="ts">
import { computed, defineAsyncComponent, onScopeDispose, shallowRef, watch } from 'vue'
import { useAction } from '../../../api/action'
import { useQuery } from '../../../api/query'
import { url } from '../../../api/routes'
import { hasRole } from '../../../session/session'
import ErrorMessage from '../../../ui/ErrorMessage.vue'
import PageLayout from '../../../ui/layout/PageLayout.vue'
import Listing from '../../../ui/Listing.vue'
import { hasOwnersProxies } from '../../../decisions/vote/proxies'
import { acceptsMandates } from '../../../elections/mandates/mandates'
import { t as mandateWords } from '../../../elections/mandates/words'
import Tag from '../../../ui/Tag.vue'
import Counts from './Counts.vue'
import { loadEnvelopes, type Envelope } from './envelopes'
import HandIn from './HandIn.vue'
import LateConfirmation from './LateConfirmation.vue'
import LateForm from './LateForm.vue'
import SlipForm from './SlipForm.vue'
import { eraseUnsent } from './unsent'
import { t } from './words'

const BoxesPanel = defineAsyncComponent(() => import('../../../decisions/boxes/BoxesPanel.vue'))
const Mandates = defineAsyncComponent(() => import('../../../elections/mandates/Mandates.vue'))

/** The paper ballots of one vote: envelopes are registered while it is open, slips are entered afterwards. */
const props = defineProps<{ voteId: string }>()
const voteQuery = useQuery(() => url('/votes/{vote_id}', { vote_id: props.voteId }))
const slipsQuery = useQuery(() => url('/votes/{vote_id}/slips', { vote_id: props.voteId }))
const vote = voteQuery.data
const isVotingOpen = computed(() => ['open', 'extended'].includes(vote.value!.state))
const isEnteringSlips = computed(() => ['closed', 'counting'].includes(vote.value?.state ?? ''))
/** A recount takes no late envelopes, since the result is known by then. */
const takesLatePapers = computed(
  () => hasRole('clerk') && isEnteringSlips.value && !vote.value!.steps.some(({ step }) => step === 'finish_count'),
)
const unconfirmed = computed(() =>
  takesLatePapers.value ? (slipsQuery.data.value?.late ?? []).filter(({ stage }) => stage === 'waiting') : [],
)
/** The envelopes of a secret vote are opened and mixed together, late ones included. */
const isSealed = computed(
  () => takesLatePapers.value && vote.value!.mode === 'secret' && !slipsQuery.data.value?.items.length,
)
const isCounted = computed(() => !!vote.value?.outcome && !isEnteringSlips.value && !voteQuery.error.value)
watch(isCounted, () => {
  if (isCounted.value) void eraseUnsent(vote.value!)
})

/** The envelopes of a non-secret vote, cached by their joined entitlement ids. */
const envelopeCache = shallowRef<{ ids: string; envelopes: Envelope[] }>()
const loadingEnvelopes = useAction()
watch([vote, slipsQuery.data], () => {
  const ids = slipsQuery.data.value?.envelopes
  if (!ids) return
  const needsEnvelopes = isEnteringSlips.value && vote.value!.mode === 'open'
  if (!needsEnvelopes || envelopeCache.value?.ids === ids.join()) return
  void loadingEnvelopes.run(async () => {
    envelopeCache.value = { ids: ids.join(), envelopes: await loadEnvelopes(vote.value!, ids) }
  })
})

/** Poll, because other clerks enter slips at the same time. */
const POLL_MS = 5000
const pollTimer = setInterval(() => {
  if (!document.hidden) void Promise.all([voteQuery.refresh(), slipsQuery.refresh()])
}, POLL_MS)
onScopeDispose(() => clearInterval(pollTimer))
</script>

<template>
  <Listing v-if="!vote || !slipsQuery.data.value" :query="vote ? slipsQuery : voteQuery" :empty="false" empty-text="" />
  <PageLayout v-else-if="acceptsMandates(vote)" :heading="vote.title">
    <template #above>
      <span class="soft">{{ mandateWords.mandates }}</span>
    </template>
    <Mandates :vote="vote" />
    <BoxesPanel v-if="vote.polls_open_at" :vote="vote" @changed="voteQuery.refresh" />
  </PageLayout>
  <PageLayout v-else-if="vote.polls_open_at" :heading="vote.title">
    <BoxesPanel :vote="vote" @changed="voteQuery.refresh" />
  </PageLayout>
  <PageLayout v-else :heading="vote.title">
    <template #above>
      <Tag>{{ t.states[vote.state] }}</Tag>
    </template>
    <Counts :slips="slipsQuery.data.value" @recorded="slipsQuery.refresh" />
    <template v-if="takesLatePapers">
      <LateConfirmation
        v-for="batch in unconfirmed"
        :key="batch.batch_id"
        :vote="vote"
        :batch="batch"
        @decided="slipsQuery.refresh"
      />
      <p v-if="isSealed && !unconfirmed.length" class="soft">{{ t.waitForBoxes }}</p>
      <LateForm :vote="vote" @registered="slipsQuery.refresh" />
    </template>
    <HandIn v-if="isVotingOpen" :vote="vote" @registered="slipsQuery.refresh" />
    <p v-else-if="!isEnteringSlips" class="soft">{{ t.counted }}</p>
    <p v-else-if="isSealed && unconfirmed.length" class="soft">{{ t.keepSealed }}</p>
    <SlipForm
      v-else-if="vote.mode === 'secret' || envelopeCache"
      :key="envelopeCache?.ids ?? ''"
      :vote="vote"
      :slips="slipsQuery"
      :envelopes="envelopeCache?.envelopes"
    />
    <ErrorMessage :error="loadingEnvelopes.error" />
    <details v-if="isVotingOpen && (vote.subject !== 'question' || hasOwnersProxies(vote))">
      <summary>{{ mandateWords.mandates }}</summary>
      <Mandates :vote="vote" />
    </details>
  </PageLayout>
</template>
