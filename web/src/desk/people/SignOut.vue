<script setup lang="ts">
import { ref } from 'vue'
import { url } from '../../api/routes'
import type { PersonView } from '../../api/types'
import { take } from '../queue/step'
import { said } from './words'

/** Somebody has lost their phone, or another person uses their account. */
const props = defineProps<{ person: PersonView }>()
const emit = defineEmits<{ done: [what: string]; cancel: [] }>()

const fault = ref('')
const busy = ref(false)

async function signOut() {
  busy.value = true
  fault.value = ''
  try {
    await take(url('/people/{person_id}/sign-outs', props.person), {})
    emit('done', said.isSignedOut)
  } catch (error) {
    fault.value = (error as Error).message
  } finally {
    busy.value = false
  }
}
</script>

<template>
  <form @submit.prevent="signOut">
    <h3>{{ said.signOut }}</h3>
    <p>{{ said.signOutHow }}</p>
    <p class="soft">{{ said.signOutPhone }}</p>
    <p v-if="fault" class="fault" role="alert">{{ fault }}</p>
    <button class="button main" :disabled="busy">{{ said.confirmSignOut }}</button>
    <button type="button" class="button plain" @click="emit('cancel')">{{ said.cancel }}</button>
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
