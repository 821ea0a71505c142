<script setup lang="ts">
import { api } from '../../api/client'
import { useSearch } from '../../api/search'
import { t } from '../../case/calls/words'
import { describeProgress } from './progress'

/** Shows only the progress of a case that did not come through the hotline. */
const props = defineProps<{ number: string }>()
const { answer, error } = useSearch(
  () => props.number,
  number => api.post('/calls/progress', { number }),
)
</script>

<template>
  <div v-if="answer?.case" class="card" role="status">
    <h3>{{ answer.case.number }}</h3>
    <p>{{ describeProgress(answer.case, answer.names) }}</p>
    <p class="soft">{{ t.progressOnly }}</p>
  </div>
  <p v-else-if="answer || error" role="status">{{ error || t.noProgress }}</p>
</template>
