<script setup lang="ts">
import { signedOut } from '../api/call'
import { words } from '../words/words'
import { renewing } from './session'
</script>

<template>
  <div v-if="signedOut" class="ended" role="status">
    <p>{{ words.sessionEnded }}</p>
    <button type="button" class="button" @click="renewing = true">{{ words.signIn }}</button>
  </div>
</template>

<style scoped>
.ended {
  display: flex;
  align-items: center;
  justify-content: center;
  gap: var(--gap-4);
  padding: var(--gap-2) var(--gap-4);
  background: var(--lantern-pale);
  color: var(--lantern);
}
.button {
  flex: none;
}
</style>
