<script setup lang="ts">
import { ref } from 'vue'
import { useAction } from '../../api/action'
import { callerId, Problem } from '../../api/call'
import { lookupCodes } from '../../session/erasure'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import { replaceLostGuest, signInByLookupCode } from './session'
import { t } from './words'

// Renews a guest's session with their lookup code, or starts a new guest if the server no longer knows it.

const code = lookupCodes()[callerId()]?.code
const isLost = ref(!code)
const sending = useAction()

const resume = () =>
  sending.run(
    () => (isLost.value ? replaceLostGuest() : signInByLookupCode(code!)),
    error => {
      if (!(error instanceof Problem && error.code === 'wrong_lookup_code')) return
      isLost.value = true
      sending.error = t.recordsLost
    },
  )
if (code) void resume()
</script>

<template>
  <div class="stack">
    <ErrorMessage :error="sending.error" />
    <button type="button" class="button main" :disabled="sending.busy" @click="resume">
      {{ isLost ? t.beginAnew : t.resume }}
    </button>
  </div>
</template>
