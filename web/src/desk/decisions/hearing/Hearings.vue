<script setup lang="ts">
import { computed, defineAsyncComponent } from 'vue'
import { useListQuery } from '../../../api/listQuery'
import { url } from '../../../api/routes'
import { isOpenTo } from '../../../decisions/actions'
import { t as assemblyWords } from '../../../decisions/assembly/words'
import { useChoice } from '../../../router/choice'
import { account } from '../../../session/session'
import PageLayout from '../../../ui/layout/PageLayout.vue'
import Listing from '../../../ui/Listing.vue'
import Panes from '../../Panes.vue'
import Rows from '../../Rows.vue'
import ObjectionForm from '../../../decisions/objections/ObjectionForm.vue'
import { voteKindLabel, t as decisionWords } from '../../../decisions/words'
import { openingElections } from '../opening'
import HearingAtWindow from './HearingAtWindow.vue'
import { formatMeetingTime, t } from './words'

// Lists the community's hearings, published rolls and results, for serving visitors at the service counter.

const { chosen, choose } = useChoice()
const CounterVoteObjections = defineAsyncComponent(() => import('../CounterVoteObjections.vue'))
const hearingsQuery = useListQuery(url('/hearings', { community: account.value?.community }))
const assembliesQuery = useListQuery(url('/assemblies', { community: account.value?.community }))
const publishedAssemblies = computed(
  () => assembliesQuery.data.value?.items.filter(each => isOpenTo(each, 'object')) ?? [],
)
const selectedAssembly = computed(() => publishedAssemblies.value.find(each => each.assembly_id === chosen.value))
const votesQuery = useListQuery(url('/votes', { community: account.value?.community }), 100)
const PUBLISHED_VOTE_STATES = ['roll_published', 'roll_frozen', 'noticed', 'published']
const publishedVotes = computed(
  () => votesQuery.data.value?.items.filter(({ state }) => PUBLISHED_VOTE_STATES.includes(state)) ?? [],
)
const isVoteSelected = computed(() => votesQuery.data.value?.items.some(each => each.vote_id === chosen.value))
const openRow = openingElections(() => votesQuery.data.value?.items, choose)
const rows = computed(() => [
  ...publishedVotes.value.map(each => ({
    key: each.vote_id,
    name: each.title,
    hint: voteKindLabel(each),
    state: decisionWords.states[each.state] ?? '',
  })),
  ...publishedAssemblies.value.map(each => ({
    key: each.assembly_id,
    name: each.title,
    hint: formatMeetingTime(each.held_at),
    state: assemblyWords.states.published,
  })),
  ...(hearingsQuery.data.value?.items ?? []).map(each => ({
    key: each.hearing_id,
    name: each.title,
    hint: formatMeetingTime(each.opened_at ?? each.held_at!),
    state: decisionWords.hearingStates[each.state] ?? '',
  })),
])
</script>

<template>
  <Panes :title="t.atWindow" :chosen="!!chosen" @back="choose('')">
    <template #list>
      <Listing :query="hearingsQuery" :empty="!rows.length" :empty-text="t.nothing">
        <Rows v-if="rows.length" :rows="rows" :chosen="chosen" @choose="openRow" />
      </Listing>
    </template>
    <PageLayout v-if="selectedAssembly" :key="selectedAssembly.assembly_id" :heading="selectedAssembly.title" narrow>
      <p>
        {{ assemblyWords.objectUntil(formatMeetingTime(selectedAssembly.certifiable_from!)) }}
        <a :href="`/public/assemblies/${chosen}`" target="_blank">{{ assemblyWords.publicPage }}</a>
      </p>
      <ObjectionForm :id="chosen" to="assembly" />
    </PageLayout>
    <CounterVoteObjections v-else-if="isVoteSelected" :key="`vote ${chosen}`" :vote-id="chosen" />
    <HearingAtWindow v-else-if="chosen" :key="chosen" :hearing-id="chosen" />
    <p v-else class="aside">{{ decisionWords.choose }}</p>
  </Panes>
</template>
