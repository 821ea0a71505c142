<script setup lang="ts">
import { inject } from 'vue'
import type { LiveDanger } from '../../api/types'
import { nameOfCode } from '../../district/names'
import { formatRelative } from '../../time/format'
import { WITHOUT_CONTROLS } from './details'
import { t } from './words'

/** The dangers to life that no rescuer has answered. A wall has room for one line. */
defineProps<{ dangers: LiveDanger[] }>()
const isFixed = inject(WITHOUT_CONTROLS, false)
const ON_WALL = 2

const textOf = ({ kind, community, certain, rescuer, signed, ...danger }: LiveDanger): string =>
  [
    !certain && t.possibleDanger,
    kind,
    community && nameOfCode(community),
    formatRelative(Date.parse(danger.since)),
    rescuer ? (signed ? t.rescuing : t.rescueUnsigned)(nameOfCode(rescuer)) : t.noRescuer,
  ]
    .filter(Boolean)
    .join(' · ')
</script>

<template>
  <section class="dangers" :class="{ fixed: isFixed }" :aria-label="t.dangers(dangers.length)">
    <h2>{{ t.dangers(dangers.length) }}</h2>
    <p v-if="isFixed">{{ dangers.slice(0, ON_WALL).map(textOf).join(' ｜ ') }}</p>
    <ul v-else><li v-for="each in dangers" :key="each.case_id"><a :href="`/cases/${each.case_id}`">{{ textOf(each) }}</a></li></ul>
  </section>
</template>

<style scoped>
.dangers {
  padding: var(--gap-3) var(--gap-4);
  border-left: 6px solid var(--seal);
  background: var(--seal-pale);
  color: var(--ink);
}
h2 {
  color: var(--seal);
}
ul {
  max-height: 12rem;
  overflow-y: auto;
}
a {
  display: block;
  padding-block: var(--gap-2);
}
.fixed {
  display: flex;
  flex: 1 1 20rem;
  align-items: baseline;
  gap: var(--gap-6);
  min-width: 0;
  padding-block: 0;
  white-space: nowrap;
}
.fixed p {
  overflow: hidden;
  text-overflow: ellipsis;
}
</style>
