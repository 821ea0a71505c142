<script setup lang="ts">
import type { Todo } from '../../api/types'
import CasePane from './CasePane.vue'

/** A case whose own bar has all that its to-do needs. It stays open after a step, since more may follow. */
defineProps<{ todo: Todo }>()
defineEmits<{ done: [] }>()
</script>

<template>
  <CasePane :id="todo.case_id!" />
</template>
