<script setup lang="ts">
import type { CaseDecision } from '../../api/types'
import { t } from './words'

/** Shows the decision that a case originates from, with its due date and a link. */
defineProps<{ decision: CaseDecision }>()
</script>

<template>
  <p>
    {{ t.origins[decision.origin] }}
    <template v-if="decision.due_on">{{ t.by(decision.due_on) }}</template>
    {{ ' ' }}
    <a v-if="decision.path" :href="decision.path">{{ t.read }}</a>
  </p>
</template>
