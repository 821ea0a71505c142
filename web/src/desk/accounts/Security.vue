<script setup lang="ts">
import { ref } from 'vue'
import { useAction } from '../../api/action'
import { api } from '../../api/client'
import PasswordField from '../../forms/PasswordField.vue'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import { words } from '../../words/words'
import { t } from '../words'
import StandalonePage from './StandalonePage.vue'

/** One's own password, and the way to a second factor. */
const current = ref('')
const next = ref('')
const sending = useAction()
const changed = ref(false)

async function change() {
  changed.value = false
  await sending.run(async () => {
    await api.post('/me/password', { current: current.value, new: next.value })
    changed.value = true
    current.value = next.value = ''
  })
}
</script>

<template>
  <StandalonePage :title="t.changePassword">
    <form @submit.prevent="change">
      <PasswordField v-model="current" :label="t.presentPassword" />
      <PasswordField v-model="next" :label="t.newPassword" is-new />
      <ErrorMessage :error="sending.error" />
      <p v-if="changed" role="status">{{ t.passwordChanged }}</p>
      <button class="button main" :disabled="sending.busy">{{ t.changePassword }}</button>
    </form>
    <section>
      <h2>{{ t.secondFactor }}</h2>
      <p class="soft">{{ t.secondFactorHow }}</p>
      <a class="button" href="/second-factor">{{ t.setUp }}</a>
    </section>
    <a href="/me">‹ {{ words.back }}</a>
  </StandalonePage>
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
