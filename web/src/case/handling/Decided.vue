<script setup lang="ts">
import type { CaseDecision } from '../../api/types'
import { t } from './words'

/** Where decided work comes from, by when it is to be done, and the way to the decision. */
defineProps<{ decision: CaseDecision }>()
</script>

<template>
  <p>
    {{ t.origins[decision.origin] }}
    <template v-if="decision.due_on">{{ t.by(decision.due_on) }}</template>
    {{ ' ' }}<a v-if="decision.path" :href="decision.path">{{ t.read }}</a>
  </p>
</template>
