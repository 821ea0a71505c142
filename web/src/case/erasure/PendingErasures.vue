<script setup lang="ts">
import { computed } from 'vue'
import { useQuery } from '../../api/query'
import { t } from './words'

// Links to the cases with an erasure that awaits the user's decision.

const { data: erasures } = useQuery(() => '/erasures', { canWait: true })
const caseNumbers = computed(() => new Map(erasures.value?.items.map(erasure => [erasure.case_id, erasure.number])))
</script>

<template>
  <p v-if="caseNumbers.size" class="wrap">
    <strong>{{ t.waiting }}</strong>
    <a v-for="[id, number] in caseNumbers" :key="id" :href="`/cases/${id}`">{{ number }}</a>
  </p>
</template>

<style scoped>
p {
  padding: var(--gap-2) var(--gap-4);
}
</style>
