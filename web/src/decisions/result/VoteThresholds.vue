<script setup lang="ts">
import type { VoteView } from '../../api/types'
import { supportNeeded, turnoutNeeded } from './wording'

/** States the required turnout and majority, until the vote has a result. */
defineProps<{ vote: VoteView }>()
</script>

<template>
  <p v-if="vote.rule_data && !vote.outcome && !vote.void_reason">
    {{ turnoutNeeded(vote.rule_data, vote.roll_kind, vote.roll?.count) }}
    {{ supportNeeded(vote.rule_data, vote.roll_kind) }}
  </p>
</template>
