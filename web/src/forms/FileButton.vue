<script setup lang="ts">
import { Upload } from '@lucide/vue'
import { t } from './words'

/** A button that opens the file picker, beside the name of the chosen `file`. Other attributes go to its input. */
defineOptions({ inheritAttrs: false })
defineProps<{ label?: string | undefined; file?: File | null | undefined }>()
</script>

<template>
  <label class="file-button wrap">
    <input class="unseen" type="file" v-bind="$attrs" />
    <span class="button">
      <Upload />
      {{ label ?? (file ? t.chooseAnotherFile : t.chooseFile) }}
    </span>
    <strong v-if="file">{{ file.name }}</strong>
  </label>
</template>

<style scoped>
.file-button {
  position: relative;
  justify-self: start;
  overflow-wrap: anywhere;
}
input:disabled + .button {
  color: var(--ink-soft);
  cursor: default;
}
</style>
