<script setup lang="ts">
import { ref } from 'vue'
import { useAction } from '../../api/action'
import { api } from '../../api/client'
import { DeleteGuestLimits } from '../../api/lengths'
import { signOut } from '../../session/session'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import { t } from './words'

/** A guest deletes their own data. */
const name = ref('')
const sending = useAction()

const remove = () =>
  sending.run(async () => {
    await api.post('/me/deletion', { name: name.value })
    await signOut({ ask: false })
  })
</script>

<template>
  <details class="fold">
    <summary>{{ t.deletion }}</summary>
    <div class="stack">
      <p>{{ t.deletionHow }}</p>
      <div class="field">
        <label for="deleted-name">{{ t.deletedName }}</label>
        <input id="deleted-name" v-model="name" class="input" v-bind="DeleteGuestLimits.name" autocomplete="off">
      </div>
      <ErrorMessage :error="sending.error" />
      <button type="button" class="button" :disabled="sending.busy" @click="remove">{{ t.deleteForGood }}</button>
    </div>
  </details>
</template>
