<script setup lang="ts">
import { ref } from 'vue'
import { api } from '../../api/client'
import { WindowCodeSignInLimits } from '../../api/lengths'
import { deviceName } from '../../session/device'
import { startSession } from '../../session/session'
import { t } from './words'

/** The fields of the sign-in page for a code that was handed out at the window. */
defineProps<{ byPhone: boolean }>()
const emit = defineEmits<{ leave: [] }>()
const code = ref('')

async function signIn(): Promise<void> {
  const body = { code: code.value.normalize('NFKC').replace(/[\s-]/g, ''), device: deviceName() }
  await startSession((await api.post('/sessions/window', body)).account)
}
defineExpose({ signIn })
</script>

<template>
  <div class="field">
    <p v-if="!byPhone" role="status">{{ t.noPhoneCodes }}</p>
    <p>{{ t.how }}</p>
    <label for="window-code">{{ t.code }}</label>
    <input id="window-code" v-model="code" class="input" inputmode="numeric" autocomplete="off" v-bind="WindowCodeSignInLimits.code" required>
    <p class="soft">{{ byPhone ? t.limits : t.limitsWithoutCodes }}</p>
    <button v-if="byPhone" type="button" class="button plain" @click="emit('leave')">{{ t.byPhone }}</button>
  </div>
</template>
