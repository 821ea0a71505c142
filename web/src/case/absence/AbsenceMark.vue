<script setup lang="ts">
import { computed } from 'vue'
import { useAbsences } from './absences'
import { t } from './words'

/** Says beside a name that this person of the case has died or left. */
const props = defineProps<{ personId: string }>()
const absences = useAbsences()
const cause = computed(() => absences.value.find(({ person_id }) => person_id === props.personId)?.cause)
</script>

<template>
  <strong v-if="cause" class="mark">{{ t.marks[cause] }}</strong>
</template>

<style scoped>
.mark {
  margin-inline-start: var(--gap-2);
  color: var(--lantern);
}
</style>
