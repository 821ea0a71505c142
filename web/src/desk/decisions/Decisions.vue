<script setup lang="ts">
import { computed, defineAsyncComponent, ref, watchEffect } from 'vue'
import { readList } from '../../api/answers'
import { url } from '../../api/routes'
import type { HearingReceipt, TopicView } from '../../api/types'
import { t as ofAssemblies } from '../../decisions/assembly/words'
import { readMatters } from '../../decisions/courtyard/matters'
import { t as ofCourtyards } from '../../decisions/courtyard/words'
import { readNames } from '../../district/names'
import { useChoice } from '../../router/choice'
import { navigate } from '../../router/router'
import { account, hasRole } from '../../session/session'
import { now } from '../../time/clock'
import { formatDate } from '../../time/format'
import Listing from '../../ui/Listing.vue'
import SearchField from '../../ui/SearchField.vue'
import Panes from '../Panes.vue'
import Rows, { type Row } from '../Rows.vue'
import type { Procedure } from './start/matter'
import { kindOf, stateOf, t } from './words'

const Assembly = defineAsyncComponent(() => import('./assembly/Assembly.vue'))
const Representatives = defineAsyncComponent(() => import('./assembly/Representatives.vue'))
const Start = defineAsyncComponent(() => import('./start/Start.vue'))
const SmallMatter = defineAsyncComponent(() => import('./consultation/Detail.vue'))
const Hearing = defineAsyncComponent(() => import('./Hearing.vue'))
const Topic = defineAsyncComponent(() => import('./Topic.vue'))
const Vote = defineAsyncComponent(() => import('./Vote.vue'))

/** 议事: the topics, hearings and votes of a community, those first that wait for its committee. */
const NEW = 'new'
const REGISTER = 'representatives'
const { chosen, choose } = useChoice()
const own = account.value?.community
const votes = readList(url('/votes', { community: own }))
const hearings = readList(url('/hearings', { community: own }))
const drafts = readList('/hearings/drafts')
const topics = readList(url('/topics/raised', { community: own! }))
const assemblies = readList(url('/assemblies', { community: own }))
const small = readMatters()
const all = [assemblies, votes, hearings, drafts, topics, { ...small.reading, refresh: small.refresh }]
const hasMore = (): boolean => all.some(each => each.hasMore())
const more = (): void => all.forEach(each => each.hasMore() && each.more())
/** Words are looked for in all of them. */
const search = ref('')
all.forEach(each => watchEffect(() => void (search.value && each.hasMore() && each.more())))
void readNames()

const ASSEMBLY = 'assembly-'
const HEARING = 'hearing-'
const TOPIC = 'topic-'
const SMALL = 'small-'
/** In these states, a time, another part of the system or residents bring the next step. */
const RUNNING = new Set(['roll_requested', 'noticed', 'open', 'extended'])
const ENDED = new Set([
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
type Ranked = Row & { rank: number; at: string }

const rowOf = (
  key: string,
  kind: string,
  name: string,
  at: string,
  state: string,
  word: string | undefined,
  isRunning = false,
): Ranked => {
  const rank = ENDED.has(state) ? 2 : isRunning ? 1 : 0
  return { key, name, hint: `${kind} · ${formatDate(at)}`, state: word ?? '', waits: !rank, rank, at }
}
/** An admitted topic waits for its committee only until its hearing has been drafted. */
const isOnItsWay = ({ state, topic_id, hearing_required, hearing_id }: TopicView): boolean =>
  state === 'admitted' &&
  (!hearing_required ||
    !!hearing_id ||
    [drafts, hearings].some(({ answer }) =>
      answer.value?.items.some(each => each.topic_id === topic_id && !ENDED.has(each.state)),
    ))
const rows = computed<Row[]>(() =>
  [
    ...(votes.answer.value?.items ?? []).map(each =>
      rowOf(
        each.vote_id,
        kindOf(each),
        each.title,
        each.drafted_at,
        each.state,
        stateOf(each),
        RUNNING.has(each.state),
      ),
    ),
    ...[...(drafts.answer.value?.items ?? []), ...(hearings.answer.value?.items ?? [])].map(each =>
      rowOf(
        HEARING + each.hearing_id,
        t.hearing,
        each.title,
        each.opened_at ?? each.held_at ?? new Date(now()).toISOString(),
        each.state,
        t.hearingStates[each.state],
      ),
    ),
    ...(assemblies.answer.value?.items ?? []).map(each =>
      rowOf(
        ASSEMBLY + each.assembly_id,
        ofAssemblies.kind,
        each.title,
        each.opened_at ?? each.held_at,
        each.state,
        ofAssemblies.states[each.state],
      ),
    ),
    ...(topics.answer.value?.items ?? []).map(each =>
      rowOf(
        TOPIC + each.topic_id,
        t.topic,
        each.title,
        each.raised_at,
        each.state,
        t.topicStates[each.state],
        isOnItsWay(each),
      ),
    ),
    ...small.matters.value.map(({ id, kind, at, view }) =>
      rowOf(
        SMALL + id,
        kind,
        view.title,
        'held_at' in view ? view.held_at : at,
        view.state === 'closed' ? 'recorded' : view.state,
        ofCourtyards.states[view.state],
        view.state === 'open',
      ),
    ),
  ]
    .filter(({ name }) => name.toLowerCase().includes(search.value.toLowerCase()))
    .sort((one, other) => one.rank - other.rank || other.at.localeCompare(one.at)),
)
const topic = computed(() => topics.answer.value?.items.find(each => TOPIC + each.topic_id === chosen.value))
/** An address may name one that is further down the list. */
watchEffect(() => void (chosen.value.startsWith(TOPIC) && !topic.value && topics.hasMore() && topics.more()))
const smallMatter = computed(() => small.matters.value.find(({ id }) => SMALL + id === chosen.value))
watchEffect(() => void (chosen.value.startsWith(SMALL) && !smallMatter.value && small.reading.more()))
const refresh = () => Promise.all(all.map(each => each.refresh()))

async function openHearing(receipt: unknown) {
  await refresh()
  choose(HEARING + (receipt as HearingReceipt).hearing_id)
}

const PREFIXES: Partial<Record<Procedure, string>> = { assembly: ASSEMBLY, hearing: TOPIC, topic: TOPIC }
async function open(procedure: Procedure, id: string) {
  if (procedure === 'consultation' || procedure === 'small_hearing') return navigate(`/desk/courtyard#${id}`)
  // An empty form in the meantime would invite a second one.
  choose((PREFIXES[procedure] ?? '') + id)
  await refresh()
}
</script>

<template>
  <Panes :title="t.title" :chosen="!!chosen" @back="choose('')">
    <template #list>
      <div class="tools">
        <button v-if="hasRole('committee')" type="button" class="button" @click="choose(NEW)">{{ t.start }}</button>
        <a v-if="hasRole('committee')" class="button plain" href="/desk/courtyard">{{ t.courtyards }}</a>
        <button v-if="hasRole('committee')" type="button" class="button plain" @click="choose(REGISTER)">{{ ofAssemblies.register }}</button>
        <SearchField v-model="search" :label="t.search" is-local />
      </div>
      <Listing :reading="{ ...votes, hasMore, more }" :empty="!rows.length" :nothing="search ? t.notFound : t.nothing"><Rows v-if="rows.length" :rows="rows" :chosen="chosen" @choose="choose" /></Listing>
    </template>
    <Start v-if="hasRole('committee') && (!chosen || chosen === NEW)" class="new" @begun="open" />
    <Representatives v-else-if="chosen === REGISTER" class="new" />
    <Assembly v-else-if="chosen.startsWith(ASSEMBLY)" :key="chosen" :assembly-id="chosen.slice(ASSEMBLY.length)" @changed="refresh" />
    <Topic v-else-if="topic" :key="chosen" :topic="topic" @changed="refresh" @drafted="openHearing" @begun="open" />
    <Hearing v-else-if="chosen.startsWith(HEARING)" :key="chosen" :hearing-id="chosen.slice(HEARING.length)" @changed="refresh" @topic="choose(TOPIC + $event)" />
    <SmallMatter v-else-if="smallMatter" :id="smallMatter.id" :key="chosen" class="new" :matter="smallMatter.view" @changed="refresh" />
    <Vote v-else-if="chosen && !chosen.startsWith(TOPIC) && !chosen.startsWith(SMALL)" :key="chosen" :vote-id="chosen" @changed="refresh" />
    <p v-else class="aside">{{ t.choose }}</p>
  </Panes>
</template>

<style scoped>
.new {
  max-width: 40rem;
  padding: var(--gap-8);
}
</style>
