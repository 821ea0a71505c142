<script setup lang="ts">
import type { Todo } from '../../api/types'
import CasePane from './CasePane.vue'

/** The pane of a to-do that is done with the case's own buttons. It stays open after a step, since more may follow. */
defineProps<{ todo: Todo }>()
defineEmits<{ done: [] }>()
</script>

<template>
  <CasePane :id="todo.case_id!" />
</template>
