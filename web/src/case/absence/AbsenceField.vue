<script setup lang="ts">
import { computed } from 'vue'
import ChoiceField from '../../forms/ChoiceField.vue'
import { useAbsences } from './absences'
import { t as adviceWords } from './advice/words'
import { t } from './words'

/** Asks the user to confirm, before approving or upholding, that they know the applicant has died or left. */
const props = defineProps<{ finding: string | null }>()
const isNoted = defineModel<boolean | null>({ required: true })

const GRANTS = ['approved', 'upheld', 'partly_upheld']
const absences = useAbsences()
const absence = computed(() =>
  GRANTS.includes(props.finding ?? '')
    ? absences.value.find(({ part }) => ['applicant', 'petitioner'].includes(part))
    : undefined,
)
</script>

<template>
  <ChoiceField
    v-if="absence"
    v-model="isNoted"
    name="absence_noted"
    :label="t.describe(absence.part, absence.cause)"
    :options="[{ value: true, label: adviceWords.knowing }]"
    required
  />
</template>
