<script setup lang="ts">
import { ref } from 'vue'
import { useAction } from '../../api/action'
import { api } from '../../api/client'
import { url } from '../../api/routes'
import type { AccountEmail, StaffAccount } from '../../api/types'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import { t } from '../words'

/** Where somebody's alerts and orders are sent. Changing it leaves the password as it is. */
const props = defineProps<{ account: StaffAccount }>()
const emit = defineEmits<{ done: [] }>()

const path = url('/accounts/{account_id}/email', props.account)
const known = ref<AccountEmail>()
const email = ref('')
const sending = useAction()

void sending.run(async () => {
  known.value = await api.get(path)
  email.value = known.value.email ?? ''
})

const save = () =>
  sending.run(async () => {
    await (email.value ? api.put(path, { email: email.value }) : api.delete(path))
    emit('done')
  })
</script>

<template>
  <form class="stack" @submit.prevent="save">
    <div v-if="known" class="field">
      <label for="account-email">{{ t.email }}</label>
      <input id="account-email" v-model.trim="email" class="input" type="email" autocomplete="off" aria-describedby="account-email-how">
      <p id="account-email-how" class="soft">{{ t.alertEmailHow }}</p>
      <p v-if="!known.has_mail_server" class="fault">{{ t.noMailServer }}</p>
    </div>
    <ErrorMessage :error="sending.error" />
    <button v-if="known" class="button main" :disabled="sending.busy">{{ t.save }}</button>
  </form>
</template>
