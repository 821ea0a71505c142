<script setup lang="ts">
import { computed } from 'vue'
import { read } from '../../api/answers'
import { t } from './words'

/** Leads a dispatcher or an inspector to the cases in which an erasure waits for them. */
const { answer } = read(() => '/erasures', { isPrivate: true, canWait: true })
const cases = computed(() => new Map(answer.value?.items.map(each => [each.case_id, each.number])))
</script>

<template>
  <p v-if="cases.size" class="wrap">
    <strong>{{ t.waiting }}</strong>
    <a v-for="[id, number] in cases" :key="id" :href="`/cases/${id}`">{{ number }}</a>
  </p>
</template>

<style scoped>
p {
  padding: var(--gap-2) var(--gap-4);
}
</style>
