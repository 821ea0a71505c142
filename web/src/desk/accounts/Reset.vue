<script setup lang="ts">
import { ref } from 'vue'
import { useAction } from '../../api/action'
import { api } from '../../api/client'
import { url } from '../../api/routes'
import type { InvitationIssued, StaffAccount } from '../../api/types'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import { t } from '../words'
import Issued from './Issued.vue'

/** A new link, for somebody who has lost the password or the first invitation. */
const props = defineProps<{ account: StaffAccount }>()
const emit = defineEmits<{ changed: []; done: [] }>()

const isInvited = props.account.state === 'invited'
const email = ref('')
const lostAll = ref(false)
const issued = ref<InvitationIssued>()
const sending = useAction()

async function reset() {
  const body = {
    ...(email.value && { email: email.value.trim() }),
    ...(lostAll.value && { remove_second_factor: true }),
  }
  await sending.run(async () => {
    issued.value = await api.post(url('/accounts/{account_id}/invitations', props.account), body)
    emit('changed')
  })
}
</script>

<template>
  <Issued v-if="issued" :account="account" :invitation="issued" :email="email" @done="emit('done')" />
  <form v-else @submit.prevent="reset">
    <p>{{ isInvited ? t.inviteAgainHow : t.resetPasswordHow }}</p>
    <div class="field">
      <label for="reset-email">{{ t.email }}</label>
      <input id="reset-email" v-model="email" class="input" type="email" autocomplete="off" aria-describedby="reset-how">
      <p id="reset-how" class="soft">{{ t.emailHow }}</p>
    </div>
    <label v-if="!isInvited" class="tick"><input v-model="lostAll" type="checkbox">{{ t.removeSecondFactor }}</label>
    <ErrorMessage :error="sending.error" />
    <button class="button main" :disabled="sending.busy">{{ isInvited ? t.inviteAgain : t.resetPassword }}</button>
  </form>
</template>

<style scoped>
form {
  display: grid;
  gap: var(--gap-4);
}
</style>
