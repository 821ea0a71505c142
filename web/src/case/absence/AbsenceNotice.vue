<script setup lang="ts">
import { computed } from 'vue'
import { allows } from '../../api/steps'
import type { CaseAbsence, CaseView } from '../../api/types'
import { t as adviceWords } from './advice/words'
import { t } from './words'

/** Tells staff that a person of the case has died or left, and what they can do now. */
const props = defineProps<{ view: CaseView }>()

const UNDECIDED = ['reported', 'awaiting_reporter', 'classified', 'in_progress', 'suspended']
const isUndecided = computed(() => UNDECIDED.includes(props.view.state))
const isOfRegister = computed(() =>
  props.view.absences?.some(({ cause }) => ['deceased', 'moved_away'].includes(cause)),
)

function adviceFor({ part, cause }: CaseAbsence): string {
  if (!isUndecided.value) return allows(props.view, 'record_unreachable') ? adviceWords.closeUnrated : ''
  if (part === 'applicant' && !props.view.lead && !props.view.confidential) return adviceWords.atWindow
  return part === 'party' && cause === 'deceased' ? adviceWords.deadParty : adviceWords.byPart[part]!
}
</script>

<template>
  <section class="absence" role="status">
    <div v-for="(absence, index) in view.absences" :key="index">
      <strong>{{ t.describe(absence.part, absence.cause) }}</strong>
      <p v-if="adviceFor(absence)">{{ adviceFor(absence) }}</p>
    </div>
    <p v-if="isOfRegister && isUndecided" class="unprinted">{{ adviceWords.ifWrong }}</p>
  </section>
</template>

<style scoped>
.absence {
  display: grid;
  gap: var(--gap-2);
  padding: var(--gap-3) var(--gap-4);
  border-radius: var(--round);
  background: var(--lantern-pale);
}
</style>
