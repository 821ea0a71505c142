<script setup lang="ts">
import type { VoteView } from '../../api/types'
import { describeSupportNeeded, describeTurnoutNeeded } from './wording'

/** States the required turnout and majority, until the vote has a result. */
defineProps<{ vote: VoteView }>()
</script>

<template>
  <p v-if="vote.rule_data && !vote.outcome && !vote.void_reason">
    {{ describeTurnoutNeeded(vote.rule_data, vote.roll_kind, vote.roll?.count) }}
    {{ describeSupportNeeded(vote.rule_data, vote.roll_kind) }}
  </p>
</template>
