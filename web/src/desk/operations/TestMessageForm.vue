<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useQuery } from '../../api/query'
import type { VendorAnswer } from '../../api/types'
import AppForm from '../../forms/AppForm.vue'
import CheckboxField from '../../forms/CheckboxField.vue'
import { useForm } from '../../forms/form'
import SelectField from '../../forms/SelectField.vue'
import TextField from '../../forms/TextField.vue'
import { t } from './words'

// Sends a test message on a channel that is set up, and shows what its vendor answers.

const contactsQuery = useQuery(() => '/me/contacts')
const channels = computed(() => contactsQuery.data.value?.connected ?? [])
const form = useForm({
  draft: 'test-message',
  initial: () => ({ channel: channels.value[0], to: '', asWarning: false }),
  keepValues: true,
})
const { values } = form
const vendorAnswer = ref<VendorAnswer>()
const isToSelf = computed(() => values.channel === 'wechat' || values.channel === 'wecom')
const hasTemplates = computed(() => values.channel === 'sms' || values.channel === 'wechat')
const isWarning = computed(() => hasTemplates.value && values.asWarning)
watch([() => values.channel, isWarning], () => {
  vendorAnswer.value = undefined
  form.error = ''
})

async function send() {
  vendorAnswer.value = undefined
  const body = { channel: values.channel!, to: isToSelf.value ? null : values.to, warning: isWarning.value }
  vendorAnswer.value = await form.post('/operations/test-messages', body)
}
</script>

<template>
  <AppForm v-if="channels.length" :form="form" :action="send" class="card" :aria-label="t.trial">
    <h2>{{ t.trial }}</h2>
    <div class="fields">
      <SelectField v-model="values.channel" :label="t.trialChannel">
        <option v-for="channel in channels" :key="channel" :value="channel">{{ t.channels[channel] }}</option>
      </SelectField>
      <TextField
        v-if="!isToSelf"
        v-model="values.to"
        :label="values.channel === 'email' ? t.trialAddress : t.trialPhone"
        required
      />
      <button class="button" :disabled="form.busy">{{ t.trialSend }}</button>
    </div>
    <CheckboxField v-if="hasTemplates" v-model="values.asWarning" :label="t.trialWarning" :hint="t.trialWarningHow" />
    <p v-if="isToSelf" class="soft">{{ t.trialToSelf }}</p>
    <p v-else-if="values.channel === 'sms' && !isWarning" class="soft">{{ t.trialCode }}</p>
    <p v-if="vendorAnswer" role="status">
      {{ t.trialOutcomes[vendorAnswer.state] }} {{ t.vendors[vendorAnswer.reason] }}
      <code>{{ vendorAnswer.reason || vendorAnswer.receipt }}</code>
    </p>
  </AppForm>
</template>

<style scoped>
.fields {
  display: flex;
  flex-wrap: wrap;
  align-items: end;
  gap: var(--gap-3);
}
</style>
