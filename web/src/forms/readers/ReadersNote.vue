<script setup lang="ts">
import type { Readers } from '../field'
import { t } from './words'

/** Says who reads a text that staff write. */
defineProps<{ readers: Readers }>()
</script>

<template>
  <p class="soft">{{ t.readBy(t.readers[readers]) }}</p>
</template>
