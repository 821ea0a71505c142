<script setup lang="ts">
import PersonField from '../../naming/PersonField.vue'
import { isOnRoll, revealed, type Elector } from './electors'
import { t } from './words'

/** The search for a resident, kept to a roll. Those found are shown by name, which is recorded with the `reason`. */
defineProps<{ rollId: string; label: string; reason: string }>()
const emit = defineEmits<{ pick: [elector: Elector] }>()
const pick = (elector: Elector) => emit('pick', elector)
</script>

<template>
  <PersonField :label="label" :pick="pick" :reveal="each => revealed(each, reason)" :only="{ fits: each => isOnRoll(rollId, each), otherwise: t.notOnRoll }" />
</template>
