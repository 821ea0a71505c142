<script setup lang="ts">
import type { Todo } from '../../../api/types'
import { useStepTaken } from '../../../steps/taken'
import Problem from './Problem.vue'

/** A recurring problem that waits for the joint conference. */
defineProps<{ todo: Todo }>()
defineEmits<{ done: [] }>()
const reportStep = useStepTaken()
</script>

<template>
  <Problem :id="todo.subject_id" @changed="reportStep()" />
</template>
