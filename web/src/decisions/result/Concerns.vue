<script setup lang="ts">
import type { VoteView } from '../../api/types'
import { nameOf } from '../../words/words'
import { t } from './words'

/** The places that vote, unless everybody does. */
defineProps<{ vote: VoteView }>()
</script>

<template>
  <p v-if="vote.concerned?.length">{{ t.concerned(vote.concerned.map(nameOf)) }}</p>
</template>
