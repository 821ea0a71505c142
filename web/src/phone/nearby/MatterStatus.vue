<script setup lang="ts">
import type { PublicMatter } from '../../api/types'
import { t } from '../../case/public/words'
import { progressGroup } from './matters'
import { words } from '../../words/words'

defineProps<{ matter: PublicMatter }>()
</script>

<template>
  <p :class="progressGroup(matter)">
    {{ words.states[matter.state] }}
    <template v-if="matter.overdue">· {{ t.progresses.overdue }}</template>
  </p>
</template>

<style scoped>
.overdue {
  color: var(--seal);
  font-weight: 600;
}
.done {
  color: var(--river-deep);
  font-weight: 600;
}
</style>
