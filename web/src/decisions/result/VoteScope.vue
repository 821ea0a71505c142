<script setup lang="ts">
import type { VoteView } from '../../api/types'
import { nameOf } from '../../words/words'
import { t } from './words'

/** Names the places that vote, unless the whole community does. */
defineProps<{ vote: VoteView }>()
</script>

<template>
  <p v-if="vote.concerned?.length">{{ t.concerned(vote.concerned.map(nameOf)) }}</p>
</template>
