<script setup lang="ts">
import { ref, useId } from 'vue'
import { CredentialsLimits, NewPasswordLimits } from '../api/lengths'
import { t } from './words'

/** A password that can be looked at while it is typed. */
defineProps<{ label: string; isNew?: boolean }>()
const password = defineModel<string>({ required: true })
const id = useId()
const visible = ref(false)
</script>

<template>
  <div class="field">
    <label :for="id">{{ label }}</label>
    <input
      :id="id"
      v-model="password"
      class="input"
      :type="visible ? 'text' : 'password'"
      :autocomplete="isNew ? 'new-password' : 'current-password'"
      v-bind="isNew ? NewPasswordLimits.password : CredentialsLimits.password"
      :aria-describedby="isNew ? `${id}how` : undefined"
      autocapitalize="off"
      required
    >
    <template v-if="isNew">
      <p :id="`${id}how`" class="soft">{{ t.passwordHow(NewPasswordLimits.password.minlength) }}</p>
      <label class="tick"><input v-model="visible" type="checkbox">{{ t.showPassword }}</label>
    </template>
  </div>
</template>
