<script setup lang="ts">
import { ref } from 'vue'
import { api } from '../../api/client'
import { WindowCodeSignInLimits } from '../../api/lengths'
import TextField from '../../forms/TextField.vue'
import { deviceName } from '../../session/device'
import { startSession } from '../../session/session'
import { t } from './words'

/** The fields of the sign-in page for a code that was handed out at the service counter ("window"). */
defineProps<{ canSendCodes: boolean }>()
const emit = defineEmits<{ usePhone: [] }>()
const code = ref('')

async function submit(): Promise<void> {
  const body = { code: code.value.normalize('NFKC').replace(/[\s-]/g, ''), device: deviceName() }
  await startSession((await api.post('/sessions/window', body)).account)
}
defineExpose({ submit })
</script>

<template>
  <div class="field">
    <p v-if="!canSendCodes" role="status">{{ t.noPhoneCodes }}</p>
    <p>{{ t.how }}</p>
    <TextField
      id="window-code"
      v-model="code"
      :label="t.code"
      :hint="canSendCodes ? t.limits : t.limitsWithoutCodes"
      inputmode="numeric"
      v-bind="WindowCodeSignInLimits.code"
      required
    />
    <button v-if="canSendCodes" type="button" class="button plain" @click="emit('usePhone')">{{ t.byPhone }}</button>
  </div>
</template>
