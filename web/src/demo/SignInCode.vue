<script setup lang="ts">
import { t } from './words'

/** What a demo says in place of sending a text message. */
defineProps<{ code: string }>()
</script>

<template>
  <p role="status">
    <strong>{{ code ? t.code(code) : t.noCodes }}</strong>
  </p>
</template>
