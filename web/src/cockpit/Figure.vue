<script setup lang="ts">
import { inject } from 'vue'
import { openFigure, WITHOUT_CONTROLS, type CaseListUrl } from './details'
import { number } from './overview'

/** A number that opens its cases and how it is counted. `of` says what it counts to those who hear the page. */
const props = defineProps<{ value: number; of: string; formula: string; path: CaseListUrl }>()
const isFixed = inject(WITHOUT_CONTROLS, false)
const open = () =>
  (openFigure.value = { title: `${props.of} ${number(props.value)}`, formula: props.formula, path: props.path })
</script>

<template>
  <span v-if="isFixed"><slot>{{ number(value) }}</slot></span>
  <button v-else type="button" @click="open"><span class="unseen">{{ of }} </span><slot>{{ number(value) }}</slot></button>
</template>

<style scoped>
button {
  position: relative;
  min-width: 1.5rem;
  min-height: 1.5rem;
  padding: 0;
  border: 0;
  background: none;
  font-variant-numeric: tabular-nums;
  text-align: inherit;
  cursor: pointer;
}
button:hover {
  text-decoration: underline;
  text-decoration-thickness: 1px;
  text-underline-offset: 0.2em;
}
</style>
