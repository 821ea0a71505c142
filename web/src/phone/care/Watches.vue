<script setup lang="ts">
import { read } from '../../api/answers'
import { url, type Query } from '../../api/routes'
import EndedWatch from './EndedWatch.vue'
import Watch from './Watch.vue'

/** One's own watches, or those `of` a household or a case. The slot is shown if there are none. */
const props = defineProps<{ of?: Query<'/watches'> }>()
const { answer, refresh } = read(() => url('/watches', props.of ?? {}), { isPrivate: !!props.of })
</script>

<template>
  <ul v-if="answer?.items.length || answer?.ended?.length" class="stack">
    <Watch v-for="each in answer.items" :key="each.commitment_id" :shown="each" @changed="refresh" />
    <EndedWatch v-for="each in answer.ended" :key="each.commitment_id" :shown="each" />
  </ul>
  <slot v-else-if="answer" />
</template>

<style scoped>
ul {
  margin-block: var(--gap-3);
}
</style>
