<script setup lang="ts">
import { computed, defineAsyncComponent, nextTick, ref, watch } from 'vue'
import { useAction } from '../api/action'
import { Problem } from '../api/call'
import { api } from '../api/client'
import { CodeSignInLimits } from '../api/lengths'
import type { PhoneHolder } from '../api/types'
import ChoiceField from '../forms/ChoiceField.vue'
import TextField from '../forms/TextField.vue'
import { signInByCode } from '../session/session'
import ErrorMessage from '../ui/ErrorMessage.vue'
import { t } from './words'

/** The fields for signing in by text message. They survive a reload, which switching apps can cause. */
const props = defineProps<{ focused?: boolean; signIn?: typeof signInByCode }>()
const isSent = defineModel<boolean>('sent')

const SignInCode = defineAsyncComponent(() => import('../demo/SignInCode.vue'))
const isDemo = 'demo' in document.documentElement.dataset

const savedRequest = JSON.parse(sessionStorage.codeRequest ?? '{}')
const phone = ref<string>(savedRequest.phone ?? '')
const requestId = ref<string>(savedRequest.id ?? '')
const isRegisteredOnly = ref<boolean>(!!savedRequest.isRegisteredOnly)
const demoCode = ref<string>(savedRequest.demoCode ?? '')
const wasResent = ref(false)
const code = ref('')
/** The people who share this phone number, if there are several. */
const holders = ref<PhoneHolder[]>([])
const personId = ref('')
const idNumberEnd = ref('')
const resending = useAction()
watch(requestId, id => (isSent.value = !!id), { immediate: true })

const holderOptions = computed(() =>
  holders.value.map(({ person_id: value, name, born_in: year }) => ({
    value,
    label: year > 1 ? `${name} ${t.bornIn(year)}` : name,
  })),
)
const codeStatus = computed(() => {
  if (isRegisteredOnly.value) return t.codeForRegistered
  return wasResent.value ? t.codeSentAgain : t.codeSent
})

const focus = (id: string) => nextTick(() => document.getElementById(id)?.focus())
if (props.focused) void focus(requestId.value ? 'code' : 'phone')

function reset() {
  requestId.value = code.value = personId.value = idNumberEnd.value = ''
  holders.value = []
  wasResent.value = false
  sessionStorage.removeItem('codeRequest')
}

async function requestCode() {
  const sent = await api.post('/sessions/codes', { phone: phone.value.trim() })
  wasResent.value = !!requestId.value
  requestId.value = sent.request_id
  isRegisteredOnly.value = !!sent.registered_only
  code.value = ''
  demoCode.value = sent.demo_code ?? ''
  const codeRequest = {
    phone: phone.value,
    id: sent.request_id,
    isRegisteredOnly: sent.registered_only,
    demoCode: sent.demo_code,
  }
  sessionStorage.codeRequest = JSON.stringify(codeRequest)
  void focus('code')
}

/** Request a code, or sign in with it. Return whether the user is now signed in. */
async function submit(): Promise<boolean> {
  if (!requestId.value) return requestCode().then(() => false)
  const sent = { request_id: requestId.value, code: code.value.normalize('NFKC').trim() }
  try {
    await (props.signIn ?? signInByCode)(sent, personId.value, idNumberEnd.value.trim())
    sessionStorage.removeItem('codeRequest')
    return true
  } catch (error) {
    if (error instanceof Problem && error.code === 'wrong_proof') reset()
    if (!(error instanceof Problem && error.code === 'several_persons')) throw error
    holders.value = (await api.post('/sessions/residents/persons', sent)).items
    return false
  }
}
defineExpose({ submit })
</script>

<template>
  <TextField id="phone" v-model="phone" :label="t.phone" type="tel" autocomplete="tel" required @input="reset" />
  <div v-if="requestId" class="field">
    <SignInCode v-if="isDemo && (demoCode || !isRegisteredOnly)" :code="demoCode" />
    <p v-else class="soft" role="status">{{ codeStatus }}</p>
    <TextField
      id="code"
      v-model="code"
      :label="t.code"
      inputmode="numeric"
      autocomplete="one-time-code"
      v-bind="CodeSignInLimits.code"
      required
    />
    <button type="button" class="button plain" :disabled="resending.busy" @click="resending.run(requestCode)">
      {{ t.sendCodeAgain }}
    </button>
    <ErrorMessage :error="resending.error" />
  </div>
  <template v-if="holders.length">
    <ChoiceField id="holder" v-model="personId" :label="t.whichOfYou" :options="holderOptions" list required />
    <TextField
      id="id-number-end"
      v-model="idNumberEnd"
      :label="t.idNumberEnd"
      v-bind="CodeSignInLimits.id_number_end"
    />
  </template>
</template>
