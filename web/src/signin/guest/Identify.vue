<script setup lang="ts">
import { ref } from 'vue'
import { useAction } from '../../api/action'
import { api } from '../../api/client'
import Emergency from '../../ui/Emergency.vue'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import { words } from '../../words/words'
import PhoneSignIn from '../PhoneSignIn.vue'
import { enterAsGuest } from './session'
import { t } from './words'

/**
 * Asks somebody who has written a report for their phone, unless it is `anonymous` or no code can be sent. `send` is
 * no event, because signing in replaces the page before it is called.
 */
const props = defineProps<{ anonymous: boolean; send: () => Promise<void> }>()
const phoneForm = ref<{ proceed(): Promise<boolean> }>()
const isSent = ref(false)
const asksForPhone = ref(false)
const sending = useAction()

const asGuest = () => enterAsGuest().then(props.send)
const withoutPhone = () => sending.run(asGuest)
const withPhone = () => sending.run(async () => (await phoneForm.value!.proceed()) && props.send())

const begin = () =>
  sending.run(async () => {
    // Whoever cannot be asked for a phone is not kept from reporting.
    const codes = props.anonymous ? null : await api.get('/sessions/code-delivery', { timeoutS: 5 }).catch(() => null)
    asksForPhone.value = !!codes?.by_phone
    if (!asksForPhone.value) await asGuest()
  })
void begin()
</script>

<template>
  <form class="stack" @submit.prevent="withPhone">
    <template v-if="asksForPhone">
      <p>{{ t.whyPhone }}</p>
      <PhoneSignIn ref="phoneForm" v-model:sent="isSent" focused />
    </template>
    <p v-else-if="!sending.error" role="status">{{ words.sending }}</p>
    <ErrorMessage :error="sending.error" />
    <button v-if="asksForPhone" class="button main" :disabled="sending.busy">{{ isSent ? t.confirm : words.sendCode }}</button>
    <button v-if="asksForPhone || sending.error" type="button" class="button" :disabled="sending.busy" @click="asksForPhone ? withoutPhone() : begin()">{{ asksForPhone ? t.withoutPhone : t.again }}</button>
    <Emergency v-if="sending.error" calm :reason="words.dangerUnsent" />
  </form>
</template>
