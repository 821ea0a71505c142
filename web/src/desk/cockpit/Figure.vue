<script setup lang="ts">
import { inject } from 'vue'
import { WITHOUT_CONTROLS } from './details'
import { number } from './overview'

/** A number that opens its cases in the table, at `path`. `of` says what it counts to those who hear the page. */
defineProps<{ value: number; of: string; formula: string; path: string }>()
const isFixed = inject(WITHOUT_CONTROLS, false)
</script>

<template>
  <span v-if="isFixed"><slot>{{ number(value) }}</slot></span>
  <a v-else :href="path" :title="formula"><span class="unseen">{{ of }} </span><slot>{{ number(value) }}</slot></a>
</template>

<style scoped>
a {
  position: relative;
  display: inline-block;
  min-width: 1.5rem;
  min-height: 1.5rem;
  color: inherit;
  font-variant-numeric: tabular-nums;
  text-decoration: none;
}
a:hover {
  text-decoration: underline;
  text-decoration-thickness: 1px;
  text-underline-offset: 0.2em;
}
</style>
