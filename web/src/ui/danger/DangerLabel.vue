<script setup lang="ts">
import { words } from '../../words/words'
import type { Certainty } from './certainty'

/** Marks a row as a danger to life. Without a `certainty` it shows nothing. */
defineProps<{ certainty: Certainty | undefined }>()
</script>

<template>
  <b v-if="certainty" class="danger-label" :data-certainty="certainty">{{ words.dangerLabels[certainty] }}</b>
</template>
