<script setup lang="ts">
import { t } from '../../decisions/vote/words'
import { formatDeadline, useMyVotes } from './myVotes'

// Lists the votes that await the user's ballot, on the home page.

const { waiting } = useMyVotes()
</script>

<template>
  <ul v-if="waiting.length">
    <li v-for="vote in waiting" :key="vote.vote_id">
      <a :href="`/votes/${vote.vote_id}`">
        <span>
          <strong>{{ vote.title }}</strong>
          <small>{{ formatDeadline(vote) }}</small>
        </span>
        <span class="go">{{ t.voteNow }}</span>
      </a>
    </li>
  </ul>
</template>

<style scoped src="../home/waiting.css" />
