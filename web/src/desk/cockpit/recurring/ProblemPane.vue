<script setup lang="ts">
import { refreshAll } from '../../../api/query'
import type { Todo } from '../../../api/types'
import Problem from './Problem.vue'

/** A recurring problem that waits for the joint conference. */
defineProps<{ todo: Todo }>()
defineEmits<{ done: [] }>()
</script>

<template>
  <Problem :id="todo.subject_id" @changed="refreshAll" />
</template>
