<script setup lang="ts">
import type { Departure } from '../../api/types'
import { t } from './words'

/** Says, beside a name, that the person has died or left. */
defineProps<{ departure: Departure | undefined }>()
</script>

<template>
  <strong v-if="departure" class="departure">{{ t.departures[departure] }}</strong>
</template>

<style scoped>
.departure {
  margin-inline: var(--gap-2);
  color: var(--lantern);
}
</style>
