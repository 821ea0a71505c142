<script setup lang="ts">
import { ref } from 'vue'
import { useAction } from '../../api/action'
import { api } from '../../api/client'
import { url } from '../../api/routes'
import type { AccountEmail, StaffAccount } from '../../api/types'
import AppForm from '../../forms/AppForm.vue'
import { useForm } from '../../forms/form'
import TextField from '../../forms/TextField.vue'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import { t } from '../words'

/** Edits the address that receives an account's alerts and orders. The password is not affected. */
const props = defineProps<{ account: StaffAccount }>()
const emit = defineEmits<{ done: [] }>()

const path = url('/accounts/{account_id}/email', props.account)
const settings = ref<AccountEmail>()
const loading = useAction()
const form = useForm({
  draft: `account-email ${props.account.account_id}`,
  initial: () => ({ email: settings.value?.email ?? '' }),
})
const { values } = form

void loading.run(async () => (settings.value = await api.get(path)))

async function save() {
  const email = values.email.trim()
  await (email ? api.put(path, { email }) : api.delete(path))
  emit('done')
}
</script>

<template>
  <AppForm v-if="settings" :form="form" :action="save" :submit-label="t.save">
    <TextField v-model="values.email" name="email" :label="t.email" :hint="t.alertEmailHow" type="email" />
    <p v-if="!settings.has_mail_server" class="fault">{{ t.noMailServer }}</p>
  </AppForm>
  <ErrorMessage v-else :error="loading.error" />
</template>
