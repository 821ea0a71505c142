<script setup lang="ts">
import { ref } from 'vue'
import { url } from '../../api/routes'
import type { InvitationIssued, StaffAccount } from '../../api/types'
import AppForm from '../../forms/AppForm.vue'
import CheckboxField from '../../forms/CheckboxField.vue'
import { useForm } from '../../forms/form'
import TextField from '../../forms/TextField.vue'
import { t } from '../words'
import IssuedInvitation from './IssuedInvitation.vue'

/** Issues a new invitation link, to replace a lost password or invitation. */
const props = defineProps<{ account: StaffAccount }>()
const emit = defineEmits<{ changed: []; done: [] }>()

const isInvited = props.account.state === 'invited'
const form = useForm({
  draft: `reset-password ${props.account.account_id}`,
  initial: { email: '', removesSecondFactor: false },
  unsaved: ['removesSecondFactor'],
})
const { values } = form
const issued = ref<{ invitation: InvitationIssued; email: string }>()

async function issueInvitation() {
  const email = values.email.trim()
  const body = { ...(email && { email }), ...(values.removesSecondFactor && { remove_second_factor: true }) }
  const invitation = await form.post(url('/accounts/{account_id}/invitations', props.account), body)
  issued.value = { invitation, email }
  emit('changed')
}
</script>

<template>
  <IssuedInvitation v-if="issued" :account="account" v-bind="issued" @done="emit('done')" />
  <AppForm v-else :form="form" :action="issueInvitation" :submit-label="isInvited ? t.inviteAgain : t.resetPassword">
    <p>{{ isInvited ? t.inviteAgainHow : t.resetPasswordHow }}</p>
    <TextField v-model="values.email" name="email" :label="t.email" :hint="t.emailHow" type="email" />
    <CheckboxField v-if="!isInvited" v-model="values.removesSecondFactor" :label="t.removeSecondFactor" />
  </AppForm>
</template>
