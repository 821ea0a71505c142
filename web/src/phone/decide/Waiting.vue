<script setup lang="ts">
import type { VoteSummary } from '../../api/types'
import { t } from '../../decisions/vote/words'
import { formatDateTime, formatRelative } from '../../time/format'
import { votesOfMine } from './open'

/** On the first page: what one can vote on now. */
const { waiting } = votesOfMine()
const until = ({ closes_at: end }: VoteSummary): string =>
  end ? t.until(formatDateTime(end), formatRelative(Date.parse(end))) : ''
</script>

<template>
  <ul v-if="waiting.length">
    <li v-for="vote in waiting" :key="vote.vote_id">
      <a :href="`/votes/${vote.vote_id}`">
        <span><strong>{{ vote.title }}</strong><small>{{ until(vote) }}</small></span>
        <span class="go">{{ t.voteNow }}</span>
      </a>
    </li>
  </ul>
</template>

<style scoped src="../home/waiting.css" />
