<script setup lang="ts">
import { watch } from 'vue'
import { read } from '../api/answers'
import { Unreachable } from '../api/call'
import { loadCopy } from '../api/copies'
import { url, type Query } from '../api/routes'
import type { Watches } from '../api/types'
import EndedWatch from './EndedWatch.vue'
import Watch from './Watch.vue'

/** One's own watches, or those `of` a household or a case. The slot is shown if there are none. */
const props = defineProps<{ of?: Query<'/watches'> }>()
const { answer, problem, refresh } = read(() => url('/watches', props.of ?? {}), { isPrivate: !!props.of })

// The case of a watch has no address of its own, but a grid worker's phone has stored the day's watches.
watch(problem, async why => {
  const caseId = props.of?.case_id
  const copy = caseId && why instanceof Unreachable && (await loadCopy<Watches>('/watches'))
  if (copy) answer.value ??= { items: copy.answer.items.filter(each => each.case_id === caseId) }
})
</script>

<template>
  <ul v-if="answer?.items.length || answer?.ended?.length" class="stack">
    <Watch v-for="each in answer.items" :key="each.commitment_id" :shown="each" :case-id="of?.case_id" @changed="refresh" />
    <EndedWatch v-for="each in answer.ended" :key="each.commitment_id" :shown="each" />
  </ul>
  <slot v-else-if="answer" />
</template>

<style scoped>
ul {
  margin-block: var(--gap-3);
}
</style>
