<script setup lang="ts">
import type { CaseSummary } from '../../api/types'
import { caseTitle } from '../../district/caseTitle'
import { splitAtMatches } from './highlight'
import StatusLabel from './StatusLabel.vue'
import { t } from './words'

/** The title of a case that a search found, with its matches highlighted. */
defineProps<{ found: Pick<CaseSummary, 'excerpt' | 'category' | 'traits' | 'matches' | 'related'> }>()
</script>

<template>
  <StatusLabel v-if="found.related" tone="neutral" class="related">{{ t.isRelated }}</StatusLabel>
  <template v-for="(piece, at) in splitAtMatches(caseTitle(found.excerpt, found), found.matches ?? [])" :key="at">
    <mark v-if="piece.isMatch">{{ piece.text }}</mark>
    <template v-else>{{ piece.text }}</template>
  </template>
</template>

<style scoped>
mark {
  background: var(--lantern-pale);
  color: inherit;
  font-weight: 700;
}
.related {
  margin-right: var(--gap-2);
}
</style>
