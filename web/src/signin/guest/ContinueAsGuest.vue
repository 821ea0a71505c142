<script setup lang="ts">
import { useAction } from '../../api/action'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import { signInAsGuest } from './session'
import { t } from './words'

// Lets somebody who is asked to sign in go on as a guest with a lookup code.

const sending = useAction()
</script>

<template>
  <div class="stack">
    <button type="button" class="button" :disabled="sending.busy" @click="sending.run(signInAsGuest)">
      {{ t.resume }}
    </button>
    <ErrorMessage :error="sending.error" />
  </div>
</template>
