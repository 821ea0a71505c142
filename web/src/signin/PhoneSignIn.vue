<script setup lang="ts">
import { defineAsyncComponent, nextTick, ref, watch } from 'vue'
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
  ;[requested.value, isRegisteredOnly.value, code.value] = [sent.request_id, !!sent.registered_only, '']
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
async function proceed(): Promise<boolean> {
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
defineExpose({ proceed })
</script>

<template>
  <div class="field">
    <label for="phone">{{ t.phone }}</label>
    <input id="phone" v-model="phone" class="input" type="tel" inputmode="tel" autocomplete="tel" required @input="startAgain">
  </div>
  <div v-if="requested" class="field">
    <SignInCode v-if="isDemo && (demoCode || !isRegisteredOnly)" :code="demoCode" />
    <p v-else class="soft" role="status">{{ isRegisteredOnly ? t.codeForRegistered : isRepeated ? t.codeSentAgain : t.codeSent }}</p>
    <label for="code">{{ t.code }}</label>
    <input id="code" v-model="code" class="input" inputmode="numeric" autocomplete="one-time-code" v-bind="CodeSignInLimits.code" required>
    <button type="button" class="button plain" :disabled="again.busy" @click="again.run(send)">{{ t.sendCodeAgain }}</button>
    <ErrorMessage :error="again.error" />
  </div>
  <fieldset v-if="holders.length" class="field">
    <legend>{{ t.whichOfYou }}</legend>
    <label v-for="each in holders" :key="each.person_id" class="holder">
      <input v-model="who" type="radio" name="holder" :value="each.person_id" required>
      {{ each.name }} <span v-if="each.born_in > 1" class="soft">{{ t.bornIn(each.born_in) }}</span>
    </label>
    <label for="id-number-end">{{ t.idNumberEnd }}</label>
    <input id="id-number-end" v-model="idNumberEnd" class="input" autocomplete="off" v-bind="CodeSignInLimits.id_number_end">
  </fieldset>
</template>

<style scoped>
.holder {
  display: flex;
  align-items: center;
  gap: var(--gap-2);
  min-height: 2.75rem;
}
</style>
