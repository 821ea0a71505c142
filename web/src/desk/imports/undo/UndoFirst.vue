<script setup lang="ts">
import type { ClashingImport } from '../../../api/types'
import { formatDateTime } from '../../../time/format'
import { t } from './words'

/** Advises undoing the earlier import that the rows of a file contradict. */
defineProps<{ clash: ClashingImport }>()
defineEmits<{ undo: [] }>()
</script>

<template>
  <div class="advice" role="status">
    <p>
      <strong>{{ t.clash(clash.rows, formatDateTime(clash.imported_at)) }}</strong>
    </p>
    <button type="button" class="button main" @click="$emit('undo')">{{ t.undoClash }}</button>
  </div>
</template>

<style scoped>
.advice {
  display: grid;
  gap: var(--gap-2);
  justify-items: start;
}
</style>
