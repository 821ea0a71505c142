<script setup lang="ts">
import { RANK, useBar, useIsMain } from './bar'

/** Puts buttons into the case's bar, or leaves them in place on a phone. With a `rank`, one of them may be `main`. */
const props = defineProps<{ rank?: keyof typeof RANK }>()
defineSlots<{ default(button: { main: boolean }): unknown }>()

const bar = useBar()
const main = useIsMain(() => RANK[props.rank ?? 'none'])
</script>

<template>
  <div v-if="!bar" class="wrap unprinted"><slot :main="main" /></div>
  <Teleport v-else-if="bar.buttonArea.value" :to="bar.buttonArea.value"><slot :main="main" /></Teleport>
</template>
