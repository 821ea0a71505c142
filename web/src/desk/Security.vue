<script setup lang="ts">
import { ref } from 'vue'
import { api } from '../api/client'
import { words } from '../words/words'
import Alone from './Alone.vue'
import PasswordField from './PasswordField.vue'
import { said } from './words'

/** One's own password, and the way to a second factor. */
const current = ref('')
const next = ref('')
const fault = ref('')
const changed = ref(false)
const busy = ref(false)

async function change() {
  busy.value = true
  fault.value = ''
  changed.value = false
  try {
    await api.post('/me/password', { body: { current: current.value, new: next.value } })
    changed.value = true
    current.value = next.value = ''
  } catch (error) {
    fault.value = (error as Error).message
  } finally {
    busy.value = false
  }
}
</script>

<template>
  <Alone :title="said.changePassword">
    <form @submit.prevent="change">
      <PasswordField v-model="current" :label="said.presentPassword" />
      <PasswordField v-model="next" :label="said.newPassword" is-new />
      <p v-if="fault" class="fault" role="alert">{{ fault }}</p>
      <p v-if="changed" role="status">{{ said.passwordChanged }}</p>
      <button class="button main" :disabled="busy">{{ said.changePassword }}</button>
    </form>
    <section>
      <h2>{{ said.secondFactor }}</h2>
      <p class="soft">{{ said.secondFactorHow }}</p>
      <a class="button" href="/second-factor">{{ said.setUp }}</a>
    </section>
    <a href="/me">‹ {{ words.back }}</a>
  </Alone>
</template>

<style scoped>
section {
  display: grid;
  gap: var(--gap-2);
  padding-top: var(--gap-4);
  border-top: 1px solid var(--line);
}
.button {
  justify-self: start;
}
form .button {
  justify-self: stretch;
}
</style>
