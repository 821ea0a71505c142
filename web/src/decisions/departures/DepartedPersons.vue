<script setup lang="ts">
import type { DepartedPerson } from '../../api/types'
import DepartureTag from './DepartureTag.vue'
import { t } from './words'

/** Lists the people in a vote or an election who have died or left, and what to do about each. */
defineProps<{ persons: DepartedPerson[] | undefined }>()
</script>

<template>
  <section v-if="persons?.length" class="stack" role="note" :aria-label="t.title">
    <p v-for="({ name, named_as, departure }, index) in persons" :key="index">
      <strong>{{ name }}</strong>
      · {{ t.namedAs[named_as] }}
      <DepartureTag :departure="departure" />
      {{ t.advice[named_as] }}
    </p>
  </section>
</template>
