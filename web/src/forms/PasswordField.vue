<script setup lang="ts">
import { ref } from 'vue'
import { CredentialsLimits, NewPasswordLimits } from '../api/lengths'
import TextField from './TextField.vue'
import { t } from './words'

/** A password input. A new password can be revealed while it is typed. */
defineProps<{ label: string; isNew?: boolean }>()
const password = defineModel<string>({ required: true })
const isRevealed = ref(false)
</script>

<template>
  <TextField
    v-model="password"
    :label="label"
    :hint="isNew ? t.passwordHow(NewPasswordLimits.password.minlength) : ''"
    :type="isRevealed ? 'text' : 'password'"
    :autocomplete="isNew ? 'new-password' : 'current-password'"
    v-bind="isNew ? NewPasswordLimits.password : CredentialsLimits.password"
    autocapitalize="off"
    required
  >
    <label v-if="isNew" class="tick">
      <input v-model="isRevealed" type="checkbox" />
      {{ t.showPassword }}
    </label>
  </TextField>
</template>
