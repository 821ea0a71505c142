<script setup lang="ts">
import type { VoteView } from '../api/types'
import { turnoutNeeded } from './wording'

/** How many must take part, until a vote has its result. */
defineProps<{ vote: VoteView }>()
</script>

<template>
  <p v-if="vote.rule_data && !vote.outcome && !vote.void_reason">{{ turnoutNeeded(vote.rule_data, vote.roll_kind, vote.roll?.count) }}</p>
</template>
