<script setup lang="ts">
import { url } from '../../api/routes'
import type { PersonView } from '../../api/types'
import AppForm from '../../forms/AppForm.vue'
import { useForm } from '../../forms/form'
import { t } from './words'

/** Ends all sessions of a resident who has lost their phone, or whose account someone else is using. */
const props = defineProps<{ person: PersonView }>()
const emit = defineEmits<{ done: [message: string]; cancel: [] }>()

const form = useForm({ draft: false, initial: {} })

async function signOut() {
  await form.post(url('/people/{person_id}/sign-outs', props.person), {})
  emit('done', t.isSignedOut)
}
</script>

<template>
  <AppForm :form="form" :action="signOut" :submit-label="t.confirmSignOut" @cancel="emit('cancel')">
    <h3>{{ t.signOut }}</h3>
    <p>{{ t.signOutHow }}</p>
    <p class="soft">{{ t.signOutPhone }}</p>
  </AppForm>
</template>
