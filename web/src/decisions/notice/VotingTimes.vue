<script setup lang="ts">
import type { VoteView } from '../../api/types'
import { formatPeriod } from './period'
import { t } from './words'

/** When the polls of an announced vote are open, when it takes online ballots, and what becomes of too few. */
defineProps<{ vote: VoteView }>()
</script>

<template>
  <div>
    <p v-if="vote.online_until">{{ t.online(formatPeriod(vote.opens_at!, vote.online_until)) }}</p>
    <p>{{ t.polls(formatPeriod(vote.polls_open_at ?? vote.opens_at!, vote.closes_at!)) }}</p>
    <p v-if="vote.destroyed_ballots">
      <strong>{{ t.destroyed(vote.destroyed_ballots) }}</strong>
    </p>
    <p v-else-if="vote.min_online_ballots">{{ t.minimum(vote.min_online_ballots) }}</p>
  </div>
</template>
