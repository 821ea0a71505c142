<script setup lang="ts">
import TextField from '../forms/TextField.vue'
import ChoiceField from '../forms/ChoiceField.vue'
import { computed, defineAsyncComponent, nextTick, ref, watch } from 'vue'
import { useAction } from '../api/action'
import { Problem } from '../api/call'
import { api } from '../api/client'
import { CodeSignInLimits } from '../api/lengths'
import type { PhoneHolder } from '../api/types'
import { signInByCode } from '../session/session'
import ErrorMessage from '../ui/ErrorMessage.vue'
import { t } from './words'

/** The fields with which somebody signs in by a code. The step outlasts a reload, as when the code is looked up. */
const props = defineProps<{ focused?: boolean; signIn?: typeof signInByCode }>()
const isSent = defineModel<boolean>('sent')

const SignInCode = defineAsyncComponent(() => import('../demo/SignInCode.vue'))
const isDemo = 'demo' in document.documentElement.dataset

const kept = JSON.parse(sessionStorage.codeRequest ?? '{}')
const phone = ref<string>(kept.phone ?? '')
const requested = ref<string>(kept.id ?? '')
const isRegisteredOnly = ref<boolean>(!!kept.isRegisteredOnly)
const demoCode = ref<string>(kept.demoCode ?? '')
const isRepeated = ref(false)
const code = ref('')
/** Those who share the phone, once it is known that there are several. */
const holders = ref<PhoneHolder[]>([])
const who = ref('')
const idNumberEnd = ref('')
const again = useAction()
watch(requested, id => (isSent.value = !!id), { immediate: true })

const holderOptions = computed(() =>
  holders.value.map(({ person_id: value, name, born_in: year }) => ({
    value,
    label: year > 1 ? `${name} ${t.bornIn(year)}` : name,
  })),
)
const codeStatus = computed(() => {
  if (isRegisteredOnly.value) return t.codeForRegistered
  return isRepeated.value ? t.codeSentAgain : t.codeSent
})

const focus = (id: string) => nextTick(() => document.getElementById(id)?.focus())
if (props.focused) void focus(requested.value ? 'code' : 'phone')

function startAgain() {
  requested.value = code.value = who.value = idNumberEnd.value = ''
  holders.value = []
  isRepeated.value = false
  sessionStorage.removeItem('codeRequest')
}

async function send() {
  const sent = await api.post('/sessions/codes', { phone: phone.value.trim() })
  isRepeated.value = !!requested.value
  requested.value = sent.request_id
  isRegisteredOnly.value = !!sent.registered_only
  code.value = ''
  demoCode.value = sent.demo_code ?? ''
  const step = {
    phone: phone.value,
    id: sent.request_id,
    isRegisteredOnly: sent.registered_only,
    demoCode: sent.demo_code,
  }
  sessionStorage.codeRequest = JSON.stringify(step)
  void focus('code')
}

/** Take the next step, and return whether somebody is signed in now. */
async function submit(): Promise<boolean> {
  if (!requested.value) return send().then(() => false)
  const sent = { request_id: requested.value, code: code.value.normalize('NFKC').trim() }
  try {
    await (props.signIn ?? signInByCode)(sent, who.value, idNumberEnd.value.trim())
    sessionStorage.removeItem('codeRequest')
    return true
  } catch (error) {
    if (error instanceof Problem && error.code === 'wrong_proof') startAgain()
    if (!(error instanceof Problem && error.code === 'several_persons')) throw error
    holders.value = (await api.post('/sessions/residents/persons', sent)).items
    return false
  }
}
defineExpose({ submit })
</script>

<template>
  <TextField id="phone" v-model="phone" :label="t.phone" type="tel" autocomplete="tel" required @input="startAgain" />
  <div v-if="requested" class="field">
    <SignInCode v-if="isDemo && (demoCode || !isRegisteredOnly)" :code="demoCode" />
    <p v-else class="soft" role="status">{{ codeStatus }}</p>
    <TextField id="code" v-model="code" :label="t.code" inputmode="numeric" autocomplete="one-time-code" v-bind="CodeSignInLimits.code" required />
    <button type="button" class="button plain" :disabled="again.busy" @click="again.run(send)">{{ t.sendCodeAgain }}</button>
    <ErrorMessage :error="again.error" />
  </div>
  <template v-if="holders.length">
    <ChoiceField id="holder" v-model="who" :label="t.whichOfYou" :options="holderOptions" list required />
    <TextField id="id-number-end" v-model="idNumberEnd" :label="t.idNumberEnd" v-bind="CodeSignInLimits.id_number_end" />
  </template>
</template>
