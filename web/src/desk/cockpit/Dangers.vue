<script setup lang="ts">
import { inject } from 'vue'
import type { LiveDanger } from '../../api/types'
import { nameOfCode } from '../../district/names'
import { formatRelative } from '../../time/format'
import { IS_WALL } from './links'
import { t } from './words'

/** Lists unanswered dangers to life. The wall display fits them on one line. */
defineProps<{ dangers: LiveDanger[] }>()
const isWall = inject(IS_WALL, false)
const MAX_ON_WALL = 2

function rescueStatus({ rescuer, signed }: LiveDanger): string {
  if (!rescuer) return t.noRescuer
  return signed ? t.rescuing(nameOfCode(rescuer)) : t.rescueUnsigned(nameOfCode(rescuer))
}

const describeDanger = (danger: LiveDanger): string =>
  [
    !danger.certain && t.possibleDanger,
    danger.kind,
    danger.community && nameOfCode(danger.community),
    formatRelative(Date.parse(danger.since)),
    rescueStatus(danger),
  ]
    .filter(Boolean)
    .join(' · ')
</script>

<template>
  <section class="dangers" :class="{ fixed: isWall }" :aria-label="t.dangers(dangers.length)">
    <h2>{{ t.dangers(dangers.length) }}</h2>
    <p v-if="isWall">{{ dangers.slice(0, MAX_ON_WALL).map(describeDanger).join(' ｜ ') }}</p>
    <ul v-else>
      <li v-for="danger in dangers" :key="danger.case_id">
        <a :href="`/cases/${danger.case_id}`">{{ describeDanger(danger) }}</a>
      </li>
    </ul>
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
