<script setup lang="ts">
import { computed, watch } from 'vue'
import { readList } from '../../api/answers'
import { url } from '../../api/routes'
import type { TopicView, VoteSummary } from '../../api/types'
import { t as courtyard } from '../../decisions/courtyard/words'
import { t as meetings } from '../../decisions/topics/words'
import { t } from '../../decisions/vote/words'
import { entries } from '../../outbox/outbox'
import { account, hasRole } from '../../session/session'
import { formatDateTime, formatRelative } from '../../time/format'
import LinkCard from '../../ui/LinkCard.vue'
import Listing from '../../ui/Listing.vue'
import { words } from '../../words/words'
import Frame from '../Frame.vue'
import Kept from '../Kept.vue'
import Assemblies from './Assemblies.vue'
import { isOpen, votesOfMine } from './open'

/** What the community decides, and what one can do about it now. */
const { votes, waiting } = votesOfMine()
const community = account.value?.community
const hearings = readList(url('/hearings', { community }))
const topics = readList(community ? url('/topics/raised', { community }) : '/topics')

const UNSEEN = ['draft', 'studied', 'rule_bound', 'roll_requested']
const shown = computed(() => votes.answer.value?.items.filter(({ state }) => !UNSEEN.includes(state)) ?? [])
const kept = computed(() => entries.value.filter(({ kind, state }) => kind === 'topic' && state !== 'arrived'))
const isEmpty = computed(
  () =>
    ![shown, kept].some(({ value }) => value.length) &&
    ![hearings, topics].some(({ answer }) => answer.value?.items.length),
)
watch(
  () => kept.value.length,
  () => void topics.refresh(),
)

const timeOf = (vote: VoteSummary): string => {
  if (vote.state === 'noticed' && vote.opens_at) return t.opens(formatDateTime(vote.opens_at))
  return isOpen(vote) && vote.closes_at
    ? t.until(formatDateTime(vote.closes_at), formatRelative(Date.parse(vote.closes_at)))
    : ''
}
const stateOf = ({ state, hearing_required: needsOne, hearing_id: hearing }: TopicView): string =>
  state === 'admitted' && needsOne && !hearing ? meetings.hearingNext : meetings.topicStates[state]
</script>

<template>
  <Frame>
    <h1>{{ words.decide }}</h1>
    <a class="button" href="/courtyard/all">{{ courtyard.title }}</a>
    <Listing :reading="votes" :empty="isEmpty" :nothing="meetings.nothing">
      <section v-if="shown.length">
        <h2>{{ t.votes }}</h2>
        <ul>
          <LinkCard
            v-for="vote in shown"
            :key="vote.vote_id"
            :href="`/votes/${vote.vote_id}`"
            :title="vote.title"
            :note="timeOf(vote)"
            :state="waiting.includes(vote) ? t.voteNow : (t.states[vote.state] ?? vote.state)"
            :waits="waiting.includes(vote)"
          />
        </ul>
      </section>
      <section v-if="hearings.answer.value?.items.length">
        <h2>{{ meetings.hearings }}</h2>
        <ul>
          <LinkCard
            v-for="each in hearings.answer.value.items"
            :key="each.hearing_id"
            :href="`/hearings/${each.hearing_id}`"
            :title="each.title"
            :note="each.held_at ? formatDateTime(each.opened_at ?? each.held_at) : ''"
            :state="meetings.hearingStates[each.state]"
            :waits="each.state === 'registration'"
          />
        </ul>
      </section>
      <section v-if="topics.answer.value?.items.length || kept.length">
        <h2>{{ meetings.topics }}</h2>
        <Kept :entries="kept" />
        <ul>
          <LinkCard
            v-for="each in topics.answer.value?.items"
            :key="each.topic_id"
            :href="`/topics/${each.topic_id}`"
            :title="each.title"
            :note="meetings.supporters(each.supporters)"
            :state="stateOf(each)"
          />
        </ul>
      </section>
    </Listing>
    <Assemblies />
    <a v-if="hasRole('resident')" class="button" href="/topics/new">{{ meetings.propose }}</a>
  </Frame>
</template>

<style scoped>
section {
  margin: var(--gap-4) 0 var(--gap-6);
}
ul {
  display: grid;
  gap: var(--gap-3);
  margin-top: var(--gap-3);
}
.button {
  width: 100%;
}
</style>
