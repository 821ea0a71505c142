<script setup lang="ts">
import { computed } from 'vue'
import { personalNumbers } from './personalNumbers'
import { t } from './words'

/** Warns of a number in texts that will be public. It refuses nothing, since the number may be an office's. */
const props = defineProps<{ texts: string[] }>()
const found = computed(() => personalNumbers(props.texts.join('\n')))
</script>

<template>
  <p v-if="found.length" class="warning" role="status">{{ t.hasNumber(found) }}</p>
</template>

<style scoped>
.warning {
  padding: var(--gap-3);
  border-radius: var(--round);
  background: var(--lantern-pale);
}
</style>
