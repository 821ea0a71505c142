<script setup lang="ts">
import { api } from '../../api/client'
import { useSearch } from '../../api/search'
import { t } from '../../case/calls/words'
import { standingOf } from './standing'

/** How a case stands that the hotline has not taken. */
const props = defineProps<{ number: string }>()
const { answer, fault } = useSearch(
  () => props.number,
  number => api.post('/calls/progress', { number }),
)
</script>

<template>
  <div v-if="answer?.case" class="card" role="status">
    <h3>{{ answer.case.number }}</h3>
    <p>{{ standingOf(answer.case, answer.names) }}</p>
    <p class="soft">{{ t.progressOnly }}</p>
  </div>
  <p v-else-if="answer || fault" role="status">{{ fault || t.noProgress }}</p>
</template>
