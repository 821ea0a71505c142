<script setup lang="ts">
import { ref } from 'vue'
import { useAction } from '../api/action'
import DistrictPhones from '../district/DistrictPhones.vue'
import Frame from '../phone/Frame.vue'
import { navigate } from '../router/router'
import { account } from '../session/session'
import { enterByPhone } from '../signin/guest/session'
import { t } from '../signin/guest/words'
import PhoneSignIn from '../signin/PhoneSignIn.vue'
import ErrorMessage from '../ui/ErrorMessage.vue'
import { words } from '../words/words'

/** Opens what a phone number reported while it was not on the register. */
const phoneForm = ref<{ proceed(): Promise<boolean> }>()
const isSent = ref(false)
const sending = useAction()
const open = () => sending.run(async () => (await phoneForm.value!.proceed()) && navigate('/records', 'replaceState'))
</script>

<template>
  <Frame back="/">
    <form class="stack" @submit.prevent="open">
      <h1>{{ words.earlierReports }}</h1>
      <p>{{ t.keptApart }}</p>
      <PhoneSignIn ref="phoneForm" v-model:sent="isSent" :sign-in="enterByPhone" />
      <p v-if="account && account.guest !== 'lookup_code'" class="soft">{{ t.signsOut }}</p>
      <ErrorMessage :error="sending.error" />
      <button class="button main" :disabled="sending.busy">{{ isSent ? t.open : words.sendCode }}</button>
      <a href="/follow">{{ words.byLookupCode }}</a>
      <p class="soft">{{ t.byCall }} <DistrictPhones /></p>
    </form>
  </Frame>
</template>
