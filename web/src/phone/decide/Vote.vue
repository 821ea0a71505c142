<script setup lang="ts">
import { computed, onScopeDispose, shallowRef } from 'vue'
import { read } from '../../api/answers'
import { url } from '../../api/routes'
import type { EntitlementView } from '../../api/types'
import Concerns from '../../decisions/result/Concerns.vue'
import Turnout from '../../decisions/result/Turnout.vue'
import VoteResult from '../../decisions/result/VoteResult.vue'
import { countOf } from '../../decisions/result/wording'
import DoubtedSubjects from '../../decisions/vote/DoubtedSubjects.vue'
import { t } from '../../decisions/vote/words'
import { id } from '../../router/router'
import { account, hasRole, renewing } from '../../session/session'
import Unconfirmed from '../../signin/window/Unconfirmed.vue'
import WindowLimits from '../../signin/window/WindowLimits.vue'
import { isPast } from '../../time/clock'
import { formatFullDate, formatDateTime } from '../../time/format'
import Listing from '../../ui/Listing.vue'
import Frame from '../Frame.vue'
import Ballot from './Ballot.vue'
import { keptBallots, sendKept, type StoredBallot } from './ballots'
import Mandates from './Mandates.vue'
import Objection from './Objection.vue'
import Receipt from './Receipt.vue'

/** One vote: the ballot while it is open, then the receipt and the result. */
const of = id.value
const AGAIN_AFTER_MS = 5000
const found = read(() => url('/votes/{vote_id}', { vote_id: of }))
const mine = read(() => url('/votes/{vote_id}/entitlements', { vote_id: of }))
const kept = shallowRef<StoredBallot[] | null>(null)
/** After a ballot its receipt comes first, also if there is another one to cast. */
const hasCast = shallowRef(false)

const vote = found.answer
const isOpen = computed(() => ['open', 'extended'].includes(vote.value?.state ?? ''))
const isPublished = computed(() => !!vote.value?.totals)
const count = computed(() => countOf(vote.value))
const isPaperOnly = computed(() => !!mine.answer.value?.phone_unconfirmed)
const isUnproven = computed(() => !!account.value?.shared_phone || isPaperOnly.value)
const isKept = (entitlement: string): boolean => !!kept.value?.some(each => each.entitlement === entitlement)
const coOwnerOf = (entitlement: string) =>
  mine.answer.value?.items.find(each => each.entitlement_id === entitlement)?.co_owner
/** What a co-owner does later changes how one's own ballot stands. */
function standing(each: StoredBallot): StoredBallot {
  if (coOwnerOf(each.entitlement) === 'disagrees') return { ...each, state: 'quarantined' }
  return each.state === 'quarantined' && mine.answer.value ? { ...each, state: 'counted' } : each
}
const contradictable = computed(() =>
  mine.answer.value?.items.find(each => each.co_owner === 'voted' && !isKept(each.entitlement_id)),
)
/** The entitlement for which somebody answers a co-owner. */
const answering = shallowRef<EntitlementView | null>(null)
const answer = (entitlement: string): void =>
  void (answering.value = mine.answer.value!.items.find(each => each.entitlement_id === entitlement)!)
const unused = computed(() => mine.answer.value?.items.find(each => !each.participated && !isKept(each.entitlement_id)))
const ownMandates = computed(() => mine.answer.value?.mandates ?? [])
/** Below a ballot, only a mandate of one's own household matters. */
const showsMandates = computed(
  () =>
    vote.value?.subject !== 'question' &&
    !isPublished.value &&
    (!isOpen.value || !unused.value || ownMandates.value.length > 0),
)

async function look() {
  kept.value = await keptBallots(of)
  if (!kept.value.some(({ state }) => state === 'sending')) return
  await sendKept()
  kept.value = await keptBallots(of)
}

async function taken() {
  hasCast.value = true
  answering.value = null
  scrollTo(0, 0)
  await look()
  void mine.refresh()
}

/** A ballot that had no answer is kept and sent again; one that was refused is gone. */
async function refused() {
  const now = await keptBallots(of)
  if (now.length > (kept.value?.length ?? 0)) await taken()
  else void mine.refresh()
}

void look()
const timer = setInterval(() => kept.value?.some(({ state }) => state === 'sending') && void look(), AGAIN_AFTER_MS)
onScopeDispose(() => clearInterval(timer))
</script>

<template>
  <Frame back="/decide">
    <Listing :reading="found" :empty="false" nothing="">
      <article v-if="vote && kept && (kept.length || mine.at.value || mine.problem.value)">
        <Ballot v-if="isOpen && unused && !hasCast && !isUnproven" :key="unused.entitlement_id" :vote="vote" :entitlement="unused" @cast="taken" @refused="refused" />
        <Ballot v-else-if="isOpen && answering" :vote="vote" :entitlement="answering" @cast="taken" @refused="refused" />
        <template v-else>
          <header>
            <p class="state">{{ t.states[vote.state] ?? vote.state }}</p>
            <h1>{{ vote.title }}</h1>
            <p v-if="vote.opens_at && vote.state === 'noticed'" class="soft">{{ t.opens(formatDateTime(vote.opens_at)) }}</p>
            <p v-else-if="vote.subject !== 'question' && vote.roll && !vote.opens_at" class="soft">{{ t.electionDay(formatFullDate(vote.roll.as_of)) }}</p>
          </header>
          <WindowLimits v-if="account?.by_window_code" class="card" />
          <Unconfirmed v-if="isPaperOnly && (unused || contradictable) && (isOpen || vote.state === 'noticed')" in-vote />
          <section v-else-if="isOpen && unused && isUnproven" class="card">
            <p>{{ t.proofNeeded }}</p>
            <button type="button" class="button main" @click="renewing = true">{{ t.signInAgain }}</button>
          </section>
          <Receipt
            v-for="each in kept"
            :key="each.entitlement"
            :kept="standing(each)"
            :published="isPublished"
            :contested="isOpen && coOwnerOf(each.entitlement) === 'disagrees'"
            @agree="answer(each.entitlement)"
          />
          <button v-if="isOpen && unused && hasCast" type="button" class="button main" @click="hasCast = false">{{ t.next }}</button>
          <section v-else-if="isOpen && contradictable && !isUnproven" class="card">
            <h2>{{ t.coOwnerVoted }}</h2>
            <p>{{ t.coOwnerVotedHow }}</p>
            <button type="button" class="button" @click="answering = contradictable">{{ t.contradict }}</button>
          </section>
          <section v-else-if="isOpen && !kept.length && !unused && mine.answer.value" class="card">
            <h2>{{ mine.answer.value.items.length ? t.usedTitle : t.notOnRoll }}</h2>
            <p>{{ mine.answer.value.items.length ? t.used : vote.roll_kind === 'owners' ? t.ownersOnly : t.notOnRollHow }}</p>
          </section>
          <section v-else-if="vote.state === 'roll_published' && hasRole('resident') && !account?.by_window_code && mine.answer.value" class="card">
            <h2>{{ mine.answer.value.items.length ? t.onRoll : t.notOnRoll }}</h2>
            <p v-if="!mine.answer.value.items.length">{{ vote.roll_kind === 'owners' ? t.ownersOnly : t.notOnRollHow }}</p>
            <p v-if="vote.roll_objections_until && !isPast(vote.roll_objections_until)">{{ t.objectUntil(formatDateTime(vote.roll_objections_until)) }}</p>
          </section>
          <section v-for="each in mine.answer.value?.items.filter(({ read_as }) => read_as)" :key="each.entitlement_id" class="card">
            <h2>{{ t.readAs(each.read_as!.map(option => t.options[option]).join()) }}</h2>
            <p>{{ t.misread }}</p>
          </section>
          <VoteResult v-if="count" class="card" :vote="vote" :count="count" />
          <p v-else-if="vote.void_reason" class="fault">{{ vote.void_reason }}</p>
          <p class="text">{{ vote.text }}</p>
          <Concerns :vote="vote" />
          <Turnout :vote="vote" />
          <DoubtedSubjects v-if="vote.doubted_subjects?.length" :codes="vote.doubted_subjects" />
          <Objection v-if="hasRole('resident')" :vote="vote" />
          <a v-if="isPublished" class="button" :href="`/recount/${of}`">{{ t.seeAll }}</a>
        </template>
        <Mandates v-if="showsMandates" :vote="vote" :own="ownMandates" @changed="mine.refresh" />
      </article>
    </Listing>
  </Frame>
</template>

<style scoped>
article {
  display: grid;
  gap: var(--gap-4);
}
.state {
  color: var(--river);
  font-size: var(--size-s);
  font-weight: 600;
}
.text {
  white-space: pre-wrap;
  overflow-wrap: anywhere;
}
</style>
