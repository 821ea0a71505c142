<script setup lang="ts">
import { ref } from 'vue'
import { api } from '../../api/client'
import AppForm from '../../forms/AppForm.vue'
import { useForm } from '../../forms/form'
import Emergency from '../../ui/Emergency.vue'
import { words } from '../../words/words'
import PhoneSignIn from '../PhoneSignIn.vue'
import { signInAsGuest } from './session'
import { t } from './words'

/** The last step of a signed-out report: asks for a phone number, unless it is anonymous or no code can be sent. */
const props = defineProps<{
  anonymous: boolean
  /** Not an event, because signing in unmounts the page before this is called. */
  send: () => Promise<void>
}>()
const form = useForm({ draft: false, keepValues: true, initial: {} })
const phoneFields = ref<InstanceType<typeof PhoneSignIn>>()
const isCodeSent = ref(false)
const asksForPhone = ref(false)

const sendAsGuest = () => signInAsGuest().then(props.send)

async function sendWithPhone() {
  if (await phoneFields.value!.submit()) await props.send()
}

async function start() {
  // A failure here must not hold up the report.
  const delivery = props.anonymous ? null : await api.get('/sessions/code-delivery', { timeoutS: 5 }).catch(() => null)
  asksForPhone.value = !!delivery?.by_phone
  if (!asksForPhone.value) await sendAsGuest()
}
void form.submit(start)
</script>

<template>
  <AppForm
    v-if="asksForPhone"
    :form="form"
    :action="sendWithPhone"
    :submit-label="isCodeSent ? t.confirm : words.sendCode"
  >
    <p>{{ t.whyPhone }}</p>
    <PhoneSignIn ref="phoneFields" v-model:sent="isCodeSent" focused />
    <template #buttons="{ disabled }">
      <button type="button" class="button" :disabled="disabled" @click="form.submit(sendAsGuest)">
        {{ t.withoutPhone }}
      </button>
    </template>
  </AppForm>
  <AppForm v-else-if="form.error" :form="form" :action="start" :submit-label="t.again" />
  <p v-else role="status">{{ words.sending }}</p>
  <Emergency v-if="form.error" calm :reason="words.dangerUnsent" />
</template>
