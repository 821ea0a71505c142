<script setup lang="ts">
import { ChevronRight, Plus } from '@lucide/vue'
import { computed, defineAsyncComponent } from 'vue'
import { combinePaging, loadMoreWhile } from '../../api/paging'
import { useListQuery } from '../../api/listQuery'
import { useQuery, type Query } from '../../api/query'
import { url } from '../../api/routes'
import type { HearingReceipt, TopicView } from '../../api/types'
import { t as assemblyWords } from '../../decisions/assembly/words'
import { readMatters } from '../../decisions/courtyard/matters'
import { t as courtyardWords } from '../../decisions/courtyard/words'
import { readNames } from '../../district/names'
import { hasEnded } from '../../elections/election'
import { electionTitle, t as electionWords } from '../../elections/words'
import { useChoice } from '../../router/choice'
import { navigate } from '../../router/router'
import { account, hasRole } from '../../session/session'
import { now } from '../../time/clock'
import { formatDate } from '../../time/format'
import ActionMenu from '../../ui/ActionMenu.vue'
import ItemRow from '../../ui/ItemRow.vue'
import PageLayout from '../../ui/layout/PageLayout.vue'
import Listing from '../../ui/Listing.vue'
import Panes from '../Panes.vue'
import Rows from '../Rows.vue'
import '../../decisions/decisions.css'
import type { Procedure } from './start/matter'
import { voteKindLabel, voteStateLabel, t } from '../../decisions/words'
import { usesPart } from '../../district/district'

const Assembly = defineAsyncComponent(() => import('./assembly/Assembly.vue'))
const Representatives = defineAsyncComponent(() => import('./assembly/Representatives.vue'))
const NewMatter = defineAsyncComponent(() => import('./start/NewMatter.vue'))
const SmallMatter = defineAsyncComponent(() => import('./consultation/SmallMatter.vue'))
const StartElection = defineAsyncComponent(() => import('./election/StartElection.vue'))
const Hearing = defineAsyncComponent(() => import('./Hearing.vue'))
const Topic = defineAsyncComponent(() => import('./Topic.vue'))
const WaitingHandover = defineAsyncComponent(() => import('../../elections/office/WaitingHandover.vue'))
const Vote = defineAsyncComponent(() => import('./Vote.vue'))

// The committee's desk (议事): all matters of a community, beside the selected one or the to-do list.

const NEW_MATTER_KEY = 'new'
const REPRESENTATIVES_KEY = 'representatives'
const NEW_ELECTION_KEY = 'election'
const { chosen, choose } = useChoice()
const community = account.value?.community
const votesQuery = useListQuery(url('/votes', { community: community }))
const hearingsQuery = useListQuery(url('/hearings', { community: community }))
const hearingDraftsQuery = useListQuery('/hearings/drafts')
const topicsQuery = useListQuery(url('/topics/raised', { community: community! }))
const assembliesQuery = useListQuery(url('/assemblies', { community: community }))
const electionsQuery = useQuery(() => url('/elections', { community }))
const courtyard = readMatters()
const lists = [assembliesQuery, votesQuery, hearingsQuery, hearingDraftsQuery, topicsQuery, courtyard.query]
const paging = combinePaging(lists)
void readNames()

const ASSEMBLY_PREFIX = 'assembly-'
const ELECTION_PREFIX = 'election-'
const HEARING_PREFIX = 'hearing-'
const TOPIC_PREFIX = 'topic-'
const SMALL_PREFIX = 'small-'
/** Vote states that wait for a date, the server or the residents. */
const RUNNING_STATES = new Set(['roll_requested', 'noticed', 'open', 'extended'])
const ENDED_STATES = new Set([
  'failed_quorum',
  'certified',
  'rejected',
  'voided',
  'archived',
  'cancelled',
  'declined',
  'withdrawn',
  'decided',
  'recorded',
])

/** A vote, hearing, assembly, topic or courtyard matter, in the shape that the list needs. */
interface Matter {
  key: string
  kind: string
  title: string
  at: string
  state: string
  stateLabel: string | undefined
  /** What the committee does next. */
  task: string | undefined
  /** Under way, with nothing for the committee to do. */
  isRunning?: boolean
}

/** Sort order: matters that wait for the committee, then running ones, then ended ones. */
function rank({ state, isRunning }: Matter): number {
  if (ENDED_STATES.has(state)) return 2
  return isRunning ? 1 : 0
}
const itemsIn = <Item,>(list: Query<{ items: Item[] }>): Item[] => list.data.value?.items ?? []
const allHearings = computed(() => [...itemsIn(hearingDraftsQuery), ...itemsIn(hearingsQuery)])

/** Return whether a topic is admitted and has no hearing left for the committee to draft. */
function isTopicRunning({ state, topic_id, hearing_required, hearing_id }: TopicView): boolean {
  const hasHearing =
    !!hearing_id || allHearings.value.some(each => each.topic_id === topic_id && !ENDED_STATES.has(each.state))
  return state === 'admitted' && (!hearing_required || hasHearing)
}

const matters = computed<Matter[]>(() => [
  ...itemsIn(electionsQuery).map(election => ({
    key: ELECTION_PREFIX + election.election_id,
    kind: t.election,
    title: electionTitle(election),
    at: election.formed_at,
    state: hasEnded(election) ? 'recorded' : election.stage,
    stateLabel: electionWords.stages[election.stage],
    task: undefined,
    isRunning: true,
  })),
  ...itemsIn(votesQuery)
    .filter(vote => !vote.election_id)
    .map(vote => ({
      ...vote,
      key: vote.vote_id,
      kind: voteKindLabel(vote),
      at: vote.drafted_at,
      stateLabel: voteStateLabel(vote),
      task: t.voteTasks[vote.state],
      isRunning: RUNNING_STATES.has(vote.state),
    })),
  ...allHearings.value.map(hearing => ({
    ...hearing,
    key: HEARING_PREFIX + hearing.hearing_id,
    kind: t.hearing,
    at: hearing.opened_at ?? hearing.held_at ?? new Date(now()).toISOString(),
    stateLabel: t.hearingStates[hearing.state],
    task: t.hearingTasks[hearing.state],
  })),
  ...itemsIn(assembliesQuery).map(assembly => ({
    ...assembly,
    key: ASSEMBLY_PREFIX + assembly.assembly_id,
    kind: assemblyWords.kind,
    at: assembly.opened_at ?? assembly.held_at,
    stateLabel: assemblyWords.states[assembly.state],
    task: assembly.opened_at ? undefined : t.holdMeeting,
  })),
  ...itemsIn(topicsQuery).map(topic => ({
    ...topic,
    key: TOPIC_PREFIX + topic.topic_id,
    kind: t.topic,
    at: topic.raised_at,
    stateLabel: t.topicStates[topic.state],
    task: topic.state === 'raised' ? t.judge : t.prepare,
    isRunning: isTopicRunning(topic),
  })),
  ...courtyard.matters.value.map(({ id, kind, at, view }) => ({
    key: SMALL_PREFIX + id,
    kind,
    title: view.title,
    at: 'held_at' in view ? view.held_at : at,
    // A closed consultation has ended, unlike a closed vote or hearing.
    state: view.state === 'closed' ? 'recorded' : view.state,
    stateLabel: courtyardWords.states[view.state],
    task: t.holdMeeting,
    isRunning: view.state === 'open',
  })),
])
const toRow = (entry: Matter) => ({
  key: entry.key,
  name: entry.title,
  hint: `${entry.kind} · ${formatDate(entry.at)}`,
  state: entry.stateLabel ?? '',
  waits: rank(entry) === 0,
  task: entry.task ?? t.carryOn,
})
const rows = computed(() => [...matters.value].sort((a, b) => rank(a) - rank(b) || b.at.localeCompare(a.at)).map(toRow))
/** The matters that wait for the committee, oldest first. */
const tasks = computed(() => rows.value.filter(row => row.waits).reverse())
const unloadedList = computed(() => lists.find(list => !list.data.value))

const selectedTopic = computed(() => itemsIn(topicsQuery).find(each => TOPIC_PREFIX + each.topic_id === chosen.value))
const selectedSmallMatter = computed(() => courtyard.matters.value.find(({ id }) => SMALL_PREFIX + id === chosen.value))
// The URL may name a matter on a page that is not loaded yet.
loadMoreWhile(topicsQuery, () => chosen.value.startsWith(TOPIC_PREFIX) && !selectedTopic.value)
loadMoreWhile(courtyard.query, () => chosen.value.startsWith(SMALL_PREFIX) && !selectedSmallMatter.value)
const refresh = () => Promise.all(lists.map(each => each.refresh()))

const openElection = (id: string) => navigate(`/elections/${id}`)
const openRow = (key: string) =>
  key.startsWith(ELECTION_PREFIX) ? openElection(key.slice(ELECTION_PREFIX.length)) : choose(key)

async function openHearing(receipt: unknown) {
  await refresh()
  choose(HEARING_PREFIX + (receipt as HearingReceipt).hearing_id)
}

/** The prefix of a new matter's row key. A hearing starts as a topic; a vote has no prefix. */
const PREFIXES: Partial<Record<Procedure, string>> = {
  assembly: ASSEMBLY_PREFIX,
  hearing: TOPIC_PREFIX,
  topic: TOPIC_PREFIX,
}
async function openNewMatter(procedure: Procedure, id: string) {
  if (procedure === 'consultation' || procedure === 'small_hearing') return navigate(`/desk/courtyard#${id}`)
  // Leave the form before refreshing: once it is empty, it invites a second submission.
  choose((PREFIXES[procedure] ?? '') + id)
  await refresh()
}
</script>

<template>
  <Panes :title="t.title" :chosen="!!chosen" @back="choose('')">
    <template #tools>
      <div v-if="hasRole('committee')" class="wrap">
        <button type="button" class="button start" :class="{ main: !chosen }" @click="choose(NEW_MATTER_KEY)">
          <Plus />
          {{ t.start }}
        </button>
        <ActionMenu :label="t.otherLists">
          <button type="button" class="button" @click="choose(REPRESENTATIVES_KEY)">
            {{ assemblyWords.register }}
          </button>
          <button v-if="usesPart('votes')" type="button" class="button" @click="choose(NEW_ELECTION_KEY)">
            {{ t.electCommittee }}
          </button>
        </ActionMenu>
      </div>
      <WaitingHandover v-if="hasRole('committee')" />
    </template>
    <template #list>
      <Listing :query="{ ...votesQuery, ...paging }" :empty="!rows.length" :empty-text="t.nothing">
        <Rows v-if="rows.length" :rows="rows" :chosen="chosen" @choose="openRow" />
      </Listing>
    </template>
    <PageLayout v-if="!chosen" :heading="t.toDo" narrow>
      <Listing
        :query="{ ...(unloadedList ?? votesQuery), ...paging }"
        :empty="!tasks.length"
        :empty-text="t.nothingToDo"
      >
        <ul v-if="tasks.length" class="item-rows">
          <li v-for="{ key, name, hint, task } in tasks" :key="key">
            <ItemRow :title="task" :facts="[name, hint]" @click="openRow(key)"><ChevronRight /></ItemRow>
          </li>
        </ul>
      </Listing>
    </PageLayout>
    <PageLayout v-else-if="hasRole('committee') && chosen === NEW_MATTER_KEY" narrow>
      <NewMatter @started="openNewMatter" />
    </PageLayout>
    <PageLayout v-else-if="chosen === NEW_ELECTION_KEY" :heading="t.electCommittee" narrow>
      <StartElection @recorded="openElection" @convened="openNewMatter('assembly', $event)" />
    </PageLayout>
    <Representatives v-else-if="chosen === REPRESENTATIVES_KEY" />
    <Assembly
      v-else-if="chosen.startsWith(ASSEMBLY_PREFIX)"
      :key="chosen"
      :assembly-id="chosen.slice(ASSEMBLY_PREFIX.length)"
      @changed="refresh"
    />
    <Topic
      v-else-if="selectedTopic"
      :key="chosen"
      :topic="selectedTopic"
      @changed="refresh"
      @drafted="openHearing"
      @started="openNewMatter"
    />
    <Hearing
      v-else-if="chosen.startsWith(HEARING_PREFIX)"
      :key="chosen"
      :hearing-id="chosen.slice(HEARING_PREFIX.length)"
      @changed="refresh"
      @topic="choose(TOPIC_PREFIX + $event)"
    />
    <SmallMatter
      v-else-if="selectedSmallMatter"
      :id="selectedSmallMatter.id"
      :key="chosen"
      :matter="selectedSmallMatter.view"
      @changed="refresh"
    />
    <Vote
      v-else-if="!chosen.startsWith(TOPIC_PREFIX) && !chosen.startsWith(SMALL_PREFIX)"
      :key="chosen"
      :vote-id="chosen"
      @changed="refresh"
    />
    <p v-else class="aside">{{ t.choose }}</p>
  </Panes>
</template>

<style scoped>
.start {
  flex: 1;
}
</style>
