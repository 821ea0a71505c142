<script setup lang="ts">
import { useAction } from '../../api/action'
import { api } from '../../api/client'
import { url } from '../../api/routes'
import type { PersonView } from '../../api/types'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import { t } from './words'

/** Somebody has lost their phone, or another person uses their account. */
const props = defineProps<{ person: PersonView }>()
const emit = defineEmits<{ done: [what: string]; cancel: [] }>()

const sending = useAction()

async function signOut() {
  await sending.run(async () => {
    await api.post(url('/people/{person_id}/sign-outs', props.person), {})
    emit('done', t.isSignedOut)
  })
}
</script>

<template>
  <form @submit.prevent="signOut">
    <h3>{{ t.signOut }}</h3>
    <p>{{ t.signOutHow }}</p>
    <p class="soft">{{ t.signOutPhone }}</p>
    <ErrorMessage :error="sending.error" />
    <button class="button main" :disabled="sending.busy">{{ t.confirmSignOut }}</button>
    <button type="button" class="button plain" @click="emit('cancel')">{{ t.cancel }}</button>
  </form>
</template>

<style scoped>
form {
  display: grid;
  gap: var(--gap-4);
}
h3 {
  margin: 0;
  font-size: var(--size-m);
}
</style>
