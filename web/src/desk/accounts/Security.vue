<script setup lang="ts">
import { ref } from 'vue'
import { api } from '../../api/client'
import AppForm from '../../forms/AppForm.vue'
import { useForm } from '../../forms/form'
import PasswordField from '../../forms/PasswordField.vue'
import { words } from '../../words/words'
import { t } from '../words'
import StandalonePage from './StandalonePage.vue'

// Changes the user's password, and links to the second-factor setup.

const form = useForm({ draft: false, initial: { current: '', new: '' } })
const { values } = form
const isChanged = ref(false)

async function changePassword() {
  isChanged.value = false
  await api.post('/me/password', { ...values })
  isChanged.value = true
}
</script>

<template>
  <StandalonePage :title="t.changePassword">
    <AppForm :form="form" :action="changePassword" :submit-label="t.changePassword">
      <PasswordField v-model="values.current" :label="t.presentPassword" />
      <PasswordField v-model="values.new" name="new" :label="t.newPassword" is-new />
      <p v-if="isChanged" role="status">{{ t.passwordChanged }}</p>
    </AppForm>
    <section>
      <h2>{{ t.secondFactor }}</h2>
      <p class="soft">{{ t.secondFactorHow }}</p>
      <a class="button" href="/second-factor">{{ t.setUp }}</a>
    </section>
    <a href="/me">{{ words.back }}</a>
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
</style>
