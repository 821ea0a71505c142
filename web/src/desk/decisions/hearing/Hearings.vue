<script setup lang="ts">
import { computed, defineAsyncComponent } from 'vue'
import { readList } from '../../../api/answers'
import { url } from '../../../api/routes'
import { t as ofAssemblies } from '../../../decisions/assembly/words'
import { useChoice } from '../../../router/choice'
import { account } from '../../../session/session'
import Listing from '../../../ui/Listing.vue'
import Panes from '../../Panes.vue'
import Rows from '../../Rows.vue'
import TakeObjection from '../TakeObjection.vue'
import { kindOf, t as ofDecisions } from '../words'
import AtWindow from './AtWindow.vue'
import { dayAndTime, t } from './words'

/** The community's hearings and its published rolls and results, for those who come to the window about one. */
const { chosen, choose } = useChoice()
const VoteAtWindow = defineAsyncComponent(() => import('../VoteAtWindow.vue'))
const hearings = readList(url('/hearings', { community: account.value?.community }))
const assemblies = readList(url('/assemblies', { community: account.value?.community }))
const published = computed(() => assemblies.answer.value?.items.filter(({ state }) => state === 'published') ?? [])
const assembly = computed(() => published.value.find(each => each.assembly_id === chosen.value))
const votes = readList(url('/votes', { community: account.value?.community }), 100)
const ON_DISPLAY = ['roll_published', 'roll_frozen', 'noticed', 'published']
const displayed = computed(() => votes.answer.value?.items.filter(({ state }) => ON_DISPLAY.includes(state)) ?? [])
const isVote = computed(() => votes.answer.value?.items.some(each => each.vote_id === chosen.value))
const rows = computed(() => [
  ...displayed.value.map(each => ({
    key: each.vote_id,
    name: each.title,
    hint: kindOf(each),
    state: ofDecisions.states[each.state] ?? '',
  })),
  ...published.value.map(each => ({
    key: each.assembly_id,
    name: each.title,
    hint: dayAndTime(each.held_at),
    state: ofAssemblies.states.published,
  })),
  ...(hearings.answer.value?.items ?? []).map(each => ({
    key: each.hearing_id,
    name: each.title,
    hint: dayAndTime(each.opened_at ?? each.held_at!),
    state: ofDecisions.hearingStates[each.state] ?? '',
  })),
])
</script>

<template>
  <Panes :title="t.atWindow" :chosen="!!chosen" @back="choose('')">
    <template #list>
      <Listing :reading="hearings" :empty="!rows.length" :nothing="t.nothing"><Rows v-if="rows.length" :rows="rows" :chosen="chosen" @choose="choose" /></Listing>
    </template>
    <article v-if="assembly" :key="assembly.assembly_id" class="stack">
      <h2>{{ assembly.title }}</h2>
      <p>{{ ofAssemblies.objectUntil(dayAndTime(assembly.certifiable_from!)) }} <a :href="`/public/assemblies/${chosen}`" target="_blank">{{ ofAssemblies.publicPage }}</a></p>
      <TakeObjection :id="chosen" to="assembly" />
    </article>
    <VoteAtWindow v-else-if="isVote" :key="`vote ${chosen}`" :vote-id="chosen" />
    <AtWindow v-else-if="chosen" :key="chosen" :hearing-id="chosen" />
    <p v-else class="aside">{{ ofDecisions.choose }}</p>
  </Panes>
</template>

<style scoped>
article {
  max-width: 48rem;
  padding: var(--gap-6);
}
</style>
