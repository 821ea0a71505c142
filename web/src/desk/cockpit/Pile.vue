<script setup lang="ts">
import { computed } from 'vue'

/** What stands at a step, as dots: a pile is seen before its number is read. Late cases come first. */
const props = defineProps<{ cases: number; late: number; dot: number; columns: number }>()

const ROWS = 5
const PITCH = 10
const dotsOf = (cases: number) => Math.ceil(cases / props.dot)
function path(from: number, to: number): string {
  let drawn = ''
  for (let n = from; n < to; n++) drawn += `M${Math.floor(n / ROWS) * PITCH + 5} ${(n % ROWS) * PITCH + 5}h0`
  return drawn
}
const late = computed(() => dotsOf(props.late))
const all = computed(() => Math.max(late.value, dotsOf(props.cases)))
</script>

<template>
  <svg :viewBox="`0 0 ${columns * PITCH} ${ROWS * PITCH}`" aria-hidden="true">
    <path :d="path(late, all)" />
    <path :d="path(0, late)" class="late" />
  </svg>
</template>

<style scoped>
svg {
  display: block;
  width: 100%;
}
path {
  stroke: var(--river);
  stroke-linecap: round;
  stroke-width: 7;
}
.late {
  stroke: var(--seal);
}
</style>
