<script setup lang="ts">
import { computed, defineAsyncComponent, onScopeDispose, shallowRef } from 'vue'
import { useQuery } from '../../api/query'
import { url } from '../../api/routes'
import type { EntitlementView } from '../../api/types'
import VoteResult from '../../decisions/result/VoteResult.vue'
import VoteScope from '../../decisions/result/VoteScope.vue'
import VoteThresholds from '../../decisions/result/VoteThresholds.vue'
import { extractCount } from '../../decisions/result/wording'
import DoubtedSubjects from '../../decisions/vote/DoubtedSubjects.vue'
import { t } from '../../decisions/vote/words'
import { id } from '../../router/router'
import { account, hasRole, renewing } from '../../session/session'
import UnconfirmedPhone from '../../signin/window/UnconfirmedPhone.vue'
import WindowLimits from '../../signin/window/WindowLimits.vue'
import { isPast, useNow } from '../../time/clock'
import { formatFullDate, formatDateTime } from '../../time/format'
import Listing from '../../ui/Listing.vue'
import Frame from '../Frame.vue'
import Ballot from './Ballot.vue'
import { loadBallots, resendBallots, type StoredBallot } from './ballots'
import { hasOwnersProxies } from '../../decisions/vote/proxies'
import Mandates from './Mandates.vue'
import { takesOnlineBallots } from './myVotes'
import Objection from './Objection.vue'
import PollingPlace from './PollingPlace.vue'
import Receipt from './Receipt.vue'
import UsedBallot from './UsedBallot.vue'

// One vote: the ballot while it is open, then the receipt and the result.

const PostResults = defineAsyncComponent(() => import('../../decisions/boxes/PostResults.vue'))

const voteId = id.value
const RETRY_MS = 5000
const voteQuery = useQuery(() => url('/votes/{vote_id}', { vote_id: voteId }))
// Staff may read the page, but only residents have entitlements.
const entitlementQuery = hasRole('resident')
  ? useQuery(() => url('/votes/{vote_id}/entitlements', { vote_id: voteId }))
  : undefined
const hasEntitlementAnswer = computed(
  () => !entitlementQuery || entitlementQuery.at.value || entitlementQuery.error.value,
)
const storedBallots = shallowRef<StoredBallot[] | null>(null)
/** Shows the receipt after casting, even if the user has another ballot to cast. */
const hasCast = shallowRef(false)

const vote = voteQuery.data
const clock = useNow(RETRY_MS)
const isRunning = computed(() => ['open', 'extended'].includes(vote.value?.state ?? ''))
/** Whether the phone can vote now. */
const isOpen = computed(() => isRunning.value && takesOnlineBallots(vote.value!, clock.value))
const isPublished = computed(() => !!vote.value?.totals)
const count = computed(() => extractCount(vote.value))
const entitlements = computed(() => entitlementQuery?.data.value?.items ?? [])
const hasUnsentBallot = computed(() => storedBallots.value?.some(({ state }) => state === 'sending'))
const notOnRollHint = computed(() => {
  if (vote.value?.roll_kind === 'owners') return t.ownersOnly
  if (vote.value?.roll_kind === 'representatives') return t.representativesOnly
  return vote.value?.election_id ? t.notOnElectionRoll : t.notOnRollHow
})
const isPaperOnly = computed(() => !!entitlementQuery?.data.value?.phone_unconfirmed)
const needsIdentityProof = computed(() => !!account.value?.shared_phone || isPaperOnly.value)
const hasStoredBallot = (entitlement: string): boolean =>
  !vote.value?.destroyed_ballots && !!storedBallots.value?.some(each => each.entitlement === entitlement)
const findEntitlement = (entitlementId: string) =>
  entitlements.value.find(each => each.entitlement_id === entitlementId)
const isContested = (ballot: StoredBallot) => findEntitlement(ballot.entitlement)?.co_owner === 'disagrees'
/** Update a stored ballot's state: it may have been destroyed since, or contested or accepted by a co-owner. */
function withCurrentState(ballot: StoredBallot): StoredBallot {
  if (vote.value?.destroyed_ballots) return { ...ballot, state: 'destroyed' }
  if (isContested(ballot)) return { ...ballot, state: 'quarantined' }
  return ballot.state === 'quarantined' && entitlementQuery?.data.value ? { ...ballot, state: 'counted' } : ballot
}
/** The number of the box on whose list the user is, while they can still vote there. */
const ownBox = computed(() => {
  const isAhead = isRunning.value || vote.value?.state === 'noticed'
  return isAhead && unusedEntitlement.value ? entitlementQuery?.data.value?.box : undefined
})
/** Receipts without a name are sorted by code, so that their order does not reveal their owners. */
const receipts = computed(() => {
  const sortKey = ({ entitlement, receipt }: StoredBallot): string =>
    findEntitlement(entitlement)?.owner ? entitlement : receipt
  return [...(storedBallots.value ?? [])].sort((a, b) => sortKey(a).localeCompare(sortKey(b)))
})
const usedElsewhere = computed(() =>
  entitlements.value.filter(
    ({ entitlement_id, participated, read_as, proxy_choice }) =>
      !!(read_as ?? proxy_choice) || (isRunning.value && participated && !hasStoredBallot(entitlement_id)),
  ),
)
const isUsedByCoOwner = computed(() => usedElsewhere.value.some(each => each.co_owner === 'voted'))
const canVote = computed(() => isOpen.value && !needsIdentityProof.value)
/** The entitlement on which the user is responding to a co-owner's ballot. */
const respondingTo = shallowRef<EntitlementView | null>(null)
const unusedEntitlements = computed(() =>
  entitlements.value.filter(each => !each.participated && !hasStoredBallot(each.entitlement_id)),
)
/** The user may cast their ballots in any order, or leave one out. */
const chosenId = shallowRef('')
const unusedEntitlement = computed(
  () => unusedEntitlements.value.find(each => each.entitlement_id === chosenId.value) ?? unusedEntitlements.value[0],
)
/** Whether to hold back the next ballot until its owner's name has loaded, so that it is not mistaken for another. */
const awaitsOwner = computed(() => {
  const next = unusedEntitlement.value
  return canVote.value && !!next && !next.owner && (next.by_mandate || entitlements.value.length > 1)
})
const showsBallot = computed(
  () => canVote.value && !!unusedEntitlement.value && !awaitsOwner.value && !hasCast.value && !respondingTo.value,
)
const ownMandates = computed(() => (isPublished.value ? [] : (entitlementQuery?.data.value?.mandates ?? [])))
/** While a ballot is shown, mandates appear only if the user's household has given one. */
const showsMandates = computed(
  () =>
    // Owners who want to contest a result need to see who voted for them.
    (vote.value?.subject === 'question' ? hasOwnersProxies(vote.value) : !isPublished.value) &&
    (!isOpen.value || !unusedEntitlement.value || ownMandates.value.length > 0),
)

/** Show the next of the ballots that the user has yet to cast; after the last comes the first. */
function showOtherBallot() {
  const unused = unusedEntitlements.value
  chosenId.value = unused[(unused.indexOf(unusedEntitlement.value!) + 1) % unused.length]!.entitlement_id
  scrollTo(0, 0)
}

async function loadAndResendBallots() {
  storedBallots.value = await loadBallots(voteId)
  if (!hasUnsentBallot.value) return
  await resendBallots()
  storedBallots.value = await loadBallots(voteId)
}

async function onCast() {
  hasCast.value = true
  respondingTo.value = null
  scrollTo(0, 0)
  await loadAndResendBallots()
  void entitlementQuery?.refresh()
}

/** An unanswered ballot is still stored and will be resent, so it is shown as cast. A refused one was deleted. */
async function onCastFailed() {
  const ballots = await loadBallots(voteId)
  if (ballots.length > (storedBallots.value?.length ?? 0)) await onCast()
  else void entitlementQuery?.refresh()
}

void loadAndResendBallots()
const retryTimer = setInterval(() => {
  if (hasUnsentBallot.value) void loadAndResendBallots()
  if (awaitsOwner.value) void entitlementQuery?.refresh()
}, RETRY_MS)
onScopeDispose(() => clearInterval(retryTimer))
</script>

<template>
  <Frame back="/decide">
    <Listing :query="voteQuery" :empty="false" empty-text="">
      <article v-if="vote && storedBallots && (storedBallots.length || hasEntitlementAnswer)" class="stack">
        <template v-if="showsBallot && unusedEntitlement">
          <Ballot
            :key="unusedEntitlement.entitlement_id"
            :vote="vote"
            :entitlement="unusedEntitlement"
            @cast="onCast"
            @failed="onCastFailed"
          />
          <button v-if="unusedEntitlements.length > 1" type="button" class="button plain" @click="showOtherBallot">
            {{ t.otherBallot }}
          </button>
          <UsedBallot
            v-for="each in usedElsewhere.filter(({ proxy_choice }) => proxy_choice)"
            :key="each.entitlement_id"
            :vote="vote"
            :entitlement="each"
            can-respond
            @contradict="respondingTo = each"
          />
        </template>
        <Ballot
          v-else-if="isOpen && respondingTo"
          :vote="vote"
          :entitlement="respondingTo"
          @cast="onCast"
          @failed="onCastFailed"
        />
        <template v-else>
          <header>
            <p class="state">{{ t.states[vote.state] ?? vote.state }}</p>
            <h1>{{ vote.title }}</h1>
            <p v-if="vote.opens_at && vote.state === 'noticed' && !ownBox" class="soft">
              {{ t.opens(formatDateTime(vote.opens_at)) }}
            </p>
            <p v-else-if="vote.subject !== 'question' && vote.roll && !vote.opens_at" class="soft">
              {{ t.electionDay(formatFullDate(vote.roll.as_of)) }}
            </p>
          </header>
          <PollingPlace v-if="ownBox" :vote="vote" :number="ownBox" :now="clock" />
          <WindowLimits v-if="account?.by_window_code" class="card" />
          <UnconfirmedPhone
            v-if="
              isPaperOnly && (unusedEntitlement || isUsedByCoOwner) && (isOpen || (vote.state === 'noticed' && !ownBox))
            "
            in-vote
          />
          <section v-else-if="isOpen && unusedEntitlement && needsIdentityProof" class="card">
            <p>{{ t.proofNeeded }}</p>
            <button type="button" class="button main" @click="renewing = true">{{ t.signInAgain }}</button>
          </section>
          <p v-else-if="awaitsOwner" class="card" role="status">{{ t.awaitsOwner }}</p>
          <Receipt
            v-for="ballot in receipts"
            :key="ballot.entitlement"
            :ballot="withCurrentState(ballot)"
            :entitlement="findEntitlement(ballot.entitlement)"
            :secret="vote.mode === 'secret'"
            :published="isPublished"
            :contested="isOpen && isContested(ballot)"
            @agree="respondingTo = findEntitlement(ballot.entitlement) ?? null"
          />
          <button
            v-if="isOpen && unusedEntitlement && hasCast && !awaitsOwner"
            type="button"
            class="button main"
            @click="hasCast = false"
          >
            {{ t.next }}
          </button>
          <section
            v-else-if="isRunning && !entitlements.length && !receipts.length && entitlementQuery?.data.value"
            class="card"
          >
            <h2>{{ t.notOnRoll }}</h2>
            <p>{{ notOnRollHint }}</p>
          </section>
          <section
            v-else-if="
              vote.state === 'roll_published' &&
              hasRole('resident') &&
              !account?.by_window_code &&
              entitlementQuery?.data.value
            "
            class="card"
          >
            <h2>{{ entitlements.length ? t.onRoll : t.notOnRoll }}</h2>
            <p v-if="!entitlements.length">{{ notOnRollHint }}</p>
            <p v-if="vote.roll_objections_until && !isPast(vote.roll_objections_until)">
              {{ t.objectUntil(formatDateTime(vote.roll_objections_until)) }}
            </p>
          </section>
          <UsedBallot
            v-for="each in usedElsewhere"
            :key="each.entitlement_id"
            :vote="vote"
            :entitlement="each"
            :can-respond="canVote"
            @contradict="respondingTo = each"
          />
          <PostResults v-if="count && vote.posts?.length && !vote.void_reason" class="card" :vote="vote" />
          <VoteResult v-else-if="count" class="card" :vote="vote" :count="count" />
          <p v-else-if="vote.void_reason" class="fault">{{ vote.void_reason }}</p>
          <p v-if="vote.text !== vote.title" class="user-text">{{ vote.text }}</p>
          <VoteScope :vote="vote" />
          <VoteThresholds :vote="vote" />
          <DoubtedSubjects v-if="vote.doubted_subjects?.length" :codes="vote.doubted_subjects" />
          <Objection v-if="hasRole('resident')" :vote="vote" />
          <a v-if="isPublished" class="button" :href="`/recount/${voteId}`">{{ t.seeAll }}</a>
        </template>
        <PollingPlace v-if="ownBox && showsBallot" :vote="vote" :number="ownBox" :now="clock" />
        <a v-if="vote.election_id" class="button" :href="`/elections/${vote.election_id}`">{{ t.wholeElection }}</a>
        <Mandates v-if="showsMandates" :vote="vote" :own="ownMandates" @changed="entitlementQuery?.refresh" />
      </article>
    </Listing>
  </Frame>
</template>

<style scoped>
.state {
  color: var(--river);
  font-size: var(--size-s);
  font-weight: 600;
}
</style>
