<script setup lang="ts">
import { t } from './words'

/** What an unconfirmed number does not allow, and who confirms it. */
defineProps<{ inVote?: boolean }>()
</script>

<template>
  <p class="card">{{ inVote ? t.paperOnly : t.unconfirmed }}</p>
</template>
