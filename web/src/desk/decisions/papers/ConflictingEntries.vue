<script setup lang="ts">
import type { Entered, VoteView } from '../../../api/types'
import { choiceName } from './choices'
import { t } from './words'

/** Compares two clerks' conflicting entries for one slip. */
defineProps<{ vote: VoteView; entries: Entered[] }>()
</script>

<template>
  <dl>
    <div v-for="({ choice }, index) in entries" :key="index">
      <dt>{{ t.readings[index] }}</dt>
      <dd>{{ choiceName(vote, choice) }}</dd>
    </div>
  </dl>
  <p v-if="new Set(entries.map(each => each.scan_sha256)).size > 1" class="soft">{{ t.filesDiffer }}</p>
</template>

<style scoped>
dl {
  display: grid;
  gap: var(--gap-2);
  grid-template-columns: 1fr 1fr;
}
div {
  padding: var(--gap-3) var(--gap-4);
  border-radius: var(--round);
  background: var(--lantern-pale);
}
dt {
  color: var(--lantern);
  font-size: var(--size-s);
}
dd {
  font-size: var(--size-l);
  font-weight: 650;
}
</style>
