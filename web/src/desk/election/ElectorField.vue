<script setup lang="ts">
import PersonField from '../naming/PersonField.vue'
import { isOnRoll, revealed, type Elector } from './electors'
import { t } from './words'

/** The search for a resident, kept to a roll. With a `reason`, whoever is picked comes with the full name. */
const props = defineProps<{ rollId: string; label: string; reason?: string }>()
const emit = defineEmits<{ pick: [elector: Elector] }>()
const pick = async (elector: Elector) => emit('pick', props.reason ? await revealed(elector, props.reason) : elector)
</script>

<template>
  <PersonField :label="label" :pick="pick" :only="{ fits: each => isOnRoll(rollId, each), otherwise: t.notOnRoll }" />
</template>
