<script setup lang="ts">
import { inject } from 'vue'
import type { LiveDanger } from '../../api/types'
import { nameOfCode } from '../../district/names'
import { formatRelative } from '../../time/format'
import { certaintyOf, highestCertainty } from '../../ui/danger/certainty'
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
  <section
    class="dangers"
    :class="{ 'fixed danger-box': isWall }"
    :data-certainty="highestCertainty(dangers)"
    :aria-label="t.dangers(dangers.length)"
  >
    <h2 :class="{ 'danger-box': !isWall }">{{ t.dangers(dangers.length) }}</h2>
    <p v-if="isWall">
      <span
        v-for="(danger, index) in dangers.slice(0, MAX_ON_WALL)"
        :key="danger.case_id"
        :data-certainty="certaintyOf(danger)"
      >
        {{ index ? ' ｜ ' : '' }}{{ describeDanger(danger) }}
      </span>
    </p>
    <ul v-else>
      <li v-for="danger in dangers" :key="danger.case_id" class="danger-box" :data-certainty="certaintyOf(danger)">
        <a :href="`/cases/${danger.case_id}`">{{ describeDanger(danger) }}</a>
      </li>
    </ul>
  </section>
</template>

<style scoped>
.dangers {
  color: var(--ink);
}
h2.danger-box {
  padding: var(--gap-3) var(--gap-4) var(--gap-1);
}
h2,
span {
  color: var(--danger);
}
ul {
  max-height: 12rem;
  overflow-y: auto;
}
a {
  display: block;
  padding: var(--gap-2) var(--gap-4);
}
.fixed {
  display: flex;
  flex: 1 1 20rem;
  align-items: baseline;
  gap: var(--gap-6);
  min-width: 0;
  padding-inline: var(--gap-4);
  white-space: nowrap;
}
.fixed p {
  overflow: hidden;
  text-overflow: ellipsis;
}
</style>
