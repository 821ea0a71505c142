<script setup lang="ts">
import KeyCap from '../../ui/KeyCap.vue'
import { RANK, useIsMain } from './bar'
import type { Offer } from './offers'

/** The bar's buttons for the user's steps, unless a pane brings its own. */
const props = defineProps<{ buttons: Offer[]; primary: Offer | undefined }>()
const emit = defineEmits<{ open: [step: string] }>()

const isMain = useIsMain(() => {
  if (!props.primary) return RANK.none
  return props.primary.step === 'sign' ? RANK.signature : RANK.step
})
</script>

<template>
  <button
    v-for="offer in buttons"
    :key="offer.step"
    type="button"
    class="button"
    :class="{ main: isMain && offer === primary }"
    @click="emit('open', offer.step)"
  >
    {{ offer.label }}
    <KeyCap v-if="offer.key" :of="offer.key" />
  </button>
</template>
