<script setup lang="ts">
import { computed } from 'vue'
import { useListQuery } from '../../../api/listQuery'
import { url } from '../../../api/routes'
import { useChoice } from '../../../router/choice'
import { account } from '../../../session/session'
import { formatDate } from '../../../time/format'
import Listing from '../../../ui/Listing.vue'
import Panes from '../../Panes.vue'
import Rows, { type Row } from '../../Rows.vue'
import { acceptsMandates } from '../../../elections/mandates/mandates'
import { t as mandateWords } from '../../../elections/mandates/words'
import { openingElections } from '../opening'
import PaperBallots from './PaperBallots.vue'
import { t } from './words'

// Lists the votes that have paper ballots (纸质选票) to register or enter.

const { chosen, choose } = useChoice()
const votesQuery = useListQuery(url('/votes', { community: account.value?.community }), 100)
const openRow = openingElections(() => votesQuery.data.value?.items, choose)
const rows = computed<Row[]>(() =>
  (votesQuery.data.value?.items ?? [])
    .filter(vote => vote.state in t.states || acceptsMandates(vote))
    .map(({ vote_id, title, closes_at, state }) => ({
      key: vote_id,
      name: title,
      hint: closes_at ? t.until(formatDate(closes_at)) : '',
      state: t.states[state] ?? mandateWords.mandates,
      waits: ['closed', 'counting'].includes(state),
    })),
)
</script>

<template>
  <Panes :title="t.title" :chosen="!!chosen" @back="choose('')">
    <template #list>
      <Listing :query="votesQuery" :empty="!rows.length" :empty-text="t.nothing">
        <Rows v-if="rows.length" :rows="rows" :chosen="chosen" @choose="openRow" />
      </Listing>
    </template>
    <PaperBallots v-if="chosen" :key="chosen" :vote-id="chosen" />
    <p v-else class="aside">{{ t.choose }}</p>
  </Panes>
</template>
