<script setup lang="ts">
import { Building, Lightbulb, Mic, Vote } from '@lucide/vue'
import { computed, watch } from 'vue'
import { useListQuery } from '../../api/listQuery'
import { url } from '../../api/routes'
import type { VoteSummary } from '../../api/types'
import { t as courtyardWords } from '../../decisions/courtyard/words'
import { t as topicWords, topicStateLabel } from '../../decisions/topics/words'
import { t } from '../../decisions/vote/words'
import { entries } from '../../outbox/outbox'
import { account, hasRole } from '../../session/session'
import { formatDateTime } from '../../time/format'
import ItemRow from '../../ui/ItemRow.vue'
import PageSection from '../../ui/layout/PageSection.vue'
import Listing from '../../ui/Listing.vue'
import { words } from '../../words/words'
import Frame from '../Frame.vue'
import OutboxEntries from '../OutboxEntries.vue'
import Assemblies from './Assemblies.vue'
import Elections from './Elections.vue'
import { formatDeadline, isOpen, useMyVotes } from './myVotes'

// Lists the community's votes, hearings, topics and assemblies.

const { votes: votesQuery, waiting: pendingVotes } = useMyVotes()
const community = account.value?.community
const hearingsQuery = useListQuery(url('/hearings', { community }))
const topicsQuery = useListQuery(community ? url('/topics/raised', { community }) : '/topics')

const UNPUBLISHED_STATES = ['draft', 'studied', 'rule_bound', 'roll_requested']
const visibleVotes = computed(
  () => votesQuery.data.value?.items.filter(({ state }) => !UNPUBLISHED_STATES.includes(state)) ?? [],
)
const unsentTopics = computed(() => entries.value.filter(({ kind, state }) => kind === 'topic' && state !== 'arrived'))
const isEmpty = computed(() =>
  [visibleVotes.value, unsentTopics.value, hearingsQuery.data.value?.items, topicsQuery.data.value?.items].every(
    list => !list?.length,
  ),
)
watch(
  () => unsentTopics.value.length,
  () => void topicsQuery.refresh(),
)

function formatSchedule(vote: VoteSummary): string {
  if (vote.state === 'noticed' && vote.opens_at) return t.opens(formatDateTime(vote.opens_at))
  return isOpen(vote) ? formatDeadline(vote) : ''
}
</script>

<template>
  <Frame :title="words.decide">
    <div class="stack">
      <div class="card rows">
        <ItemRow to="/courtyard/all" :icon="Building" :title="courtyardWords.title" chevron />
      </div>
      <Elections />
      <Listing :query="votesQuery" :empty="isEmpty" :empty-text="topicWords.nothing">
        <PageSection v-if="visibleVotes.length" :heading="t.votes">
          <ul class="card rows">
            <li v-for="vote in visibleVotes" :key="vote.vote_id">
              <ItemRow
                :to="`/votes/${vote.vote_id}`"
                :icon="Vote"
                :icon-tone="pendingVotes.includes(vote) ? 'wait' : undefined"
                :title="vote.title"
                :facts="[formatSchedule(vote)]"
                :due="pendingVotes.includes(vote) ? t.voteNow : (t.states[vote.state] ?? vote.state)"
                :due-tone="pendingVotes.includes(vote) ? 'wait' : undefined"
              />
            </li>
          </ul>
        </PageSection>
        <PageSection v-if="hearingsQuery.data.value?.items.length" :heading="topicWords.hearings">
          <ul class="card rows">
            <li v-for="hearing in hearingsQuery.data.value.items" :key="hearing.hearing_id">
              <ItemRow
                :to="`/hearings/${hearing.hearing_id}`"
                :icon="Mic"
                :icon-tone="hearing.state === 'registration' ? 'wait' : undefined"
                :title="hearing.title"
                :facts="[hearing.held_at ? formatDateTime(hearing.opened_at ?? hearing.held_at) : '']"
                :due="topicWords.hearingStates[hearing.state]"
                :due-tone="hearing.state === 'registration' ? 'wait' : undefined"
              />
            </li>
          </ul>
        </PageSection>
        <PageSection v-if="topicsQuery.data.value?.items.length || unsentTopics.length" :heading="topicWords.topics">
          <OutboxEntries v-if="unsentTopics.length" :entries="unsentTopics" />
          <ul v-if="topicsQuery.data.value?.items.length" class="card rows">
            <li v-for="topic in topicsQuery.data.value?.items" :key="topic.topic_id">
              <ItemRow
                :to="`/topics/${topic.topic_id}`"
                :icon="Lightbulb"
                :title="topic.title"
                :facts="[topicWords.supporters(topic.supporters)]"
                :due="topicStateLabel(topic)"
              />
            </li>
          </ul>
        </PageSection>
      </Listing>
      <Assemblies />
    </div>
    <template v-if="hasRole('resident')" #bar>
      <a class="button main" href="/topics/new">{{ topicWords.propose }}</a>
    </template>
  </Frame>
</template>
