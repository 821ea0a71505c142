<script setup lang="ts">
import { computed } from 'vue'
import { useDoor } from '../../care/updates/updates'
import { t } from '../../care/words'

/** The emergency contact on the register, who is the relative of a resident's watch. */
const props = defineProps<{ household: string; personId: string }>()
const door = useDoor(() => props.household, true).data
const facts = computed(() => door.value?.items.find(({ person_id }) => person_id === props.personId)?.facts)
const contact = computed(() => [facts.value?.emergency_name, facts.value?.emergency_phone].filter(Boolean).join(' '))
</script>

<template>
  <p v-if="facts" class="card user-text" role="status">
    {{ facts.emergency_phone ? t.kinOnRecord(contact) : t.noKinOnRecord }}
  </p>
</template>
