<script setup lang="ts">
import { read } from '../../api/answers'
import { t } from './words'

/** Tells the triage desk that automatic dispatch is on, or has stopped by itself. */
const setting = read(() => '/automatic-dispatch', { canWait: true }).answer
</script>

<template>
  <p v-if="setting?.fell_back" class="stopped" role="status">{{ t.fellBack }} <a href="/desk/automatic">{{ t.review }}</a></p>
  <p v-else-if="setting?.enabled"><a href="/desk/automatic">{{ t.title }}</a> · {{ t.on(setting.precision_percent) }}</p>
</template>

<style scoped>
p {
  margin-bottom: var(--gap-2);
  padding: var(--gap-2) var(--gap-4);
}
.stopped {
  background: var(--lantern-pale);
  color: var(--lantern);
}
</style>
