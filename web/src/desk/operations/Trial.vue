<script setup lang="ts">
import { computed, ref, useId, watch } from 'vue'
import { useAction } from '../../api/action'
import { read } from '../../api/answers'
import { api } from '../../api/client'
import type { SendTestMessage, VendorAnswer } from '../../api/types'
import { t } from './words'

/** Sends a test message on a channel that is set up, and shows what its vendor answers. */
const contacts = read(() => '/me/contacts')
const channels = computed(() => contacts.answer.value?.connected ?? [])
const id = useId()
const channel = ref<SendTestMessage['channel']>()
const to = ref('')
const asWarning = ref(false)
const outcome = ref<VendorAnswer>()
const sending = useAction()
const isToSelf = computed(() => channel.value === 'wechat' || channel.value === 'wecom')
const hasTemplates = computed(() => channel.value === 'sms' || channel.value === 'wechat')
const warning = computed(() => hasTemplates.value && asWarning.value)
watch(channels, all => (channel.value ??= all[0]), { immediate: true })
watch([channel, warning], () => ([outcome.value, sending.error] = [undefined, '']))

const send = () =>
  sending.run(async () => {
    outcome.value = undefined
    const body = { channel: channel.value!, to: isToSelf.value ? null : to.value, warning: warning.value }
    outcome.value = await api.post('/operations/test-messages', body)
  })
</script>

<template>
  <form v-if="channels.length" class="card" :aria-label="t.trial" @submit.prevent="send">
    <h2>{{ t.trial }}</h2>
    <div class="fields">
      <div class="field">
        <label :for="`${id}channel`">{{ t.trialChannel }}</label>
        <select :id="`${id}channel`" v-model="channel" class="input"><option v-for="each in channels" :key="each" :value="each">{{ t.channels[each] }}</option></select>
      </div>
      <div v-if="!isToSelf" class="field">
        <label :for="id">{{ channel === 'email' ? t.trialAddress : t.trialPhone }}</label>
        <input :id="id" v-model="to" class="input" autocomplete="off" required>
      </div>
      <button class="button" :disabled="sending.busy">{{ t.trialSend }}</button>
    </div>
    <label v-if="hasTemplates" class="tick"><input v-model="asWarning" type="checkbox"><span>{{ t.trialWarning }}<small class="soft">{{ t.trialWarningHow }}</small></span></label>
    <p v-if="isToSelf || (channel === 'sms' && !warning)" class="soft">{{ isToSelf ? t.trialToSelf : t.trialCode }}</p>
    <p v-if="sending.error" class="fault" role="alert">{{ sending.error }}</p>
    <p v-else-if="outcome" role="status">{{ t.trialOutcomes[outcome.state] }} {{ t.vendors[outcome.reason] }} <code>{{ outcome.reason || outcome.receipt }}</code></p>
  </form>
</template>

<style scoped>
h2 {
  font-size: var(--size-l);
}
.fields {
  display: flex;
  flex-wrap: wrap;
  align-items: end;
  gap: var(--gap-3);
}
</style>
