<script setup lang="ts">
import { ref } from 'vue'
import { useAction } from '../../api/action'
import { api } from '../../api/client'
import { WithdrawEntryLimits } from '../../api/lengths'
import { isTooShort } from '../../api/limits'
import { isOffline } from '../../api/network'
import { url } from '../../api/routes'
import type { DiaryEntryView } from '../../api/types'
import { t } from '../../care/round/words'
import { draft } from '../../forms/legacyDraft'
import ErrorMessage from '../../ui/ErrorMessage.vue'

/** 撤回: says what follows from withdrawing an entry, and asks for the reason. */
const { entry } = defineProps<{ entry: DiaryEntryView }>()
const emit = defineEmits<{ withdrawn: [] }>()
const form = draft(`diary-withdrawal ${entry.entry_id}`, { reason: null as string | null }, [])
const { fields } = form
const sending = useAction()
const fault = ref('')

async function withdraw() {
  const reason = fields.value.reason!.trim()
  fault.value = isTooShort(reason, WithdrawEntryLimits.reason) ? t.needsWhyWithdraw : ''
  if (fault.value) return
  await sending.run(async () => {
    await api.post(url('/diary/{entry_id}/withdrawal', entry), { reason })
    form.clear()
    emit('withdrawn')
  })
}
</script>

<template>
  <button v-if="fields.reason === null" type="button" class="button plain" @click="fields.reason = ''">{{ t.withdraw }}</button>
  <form v-else class="stack" novalidate @submit.prevent="withdraw">
    <p v-if="isOffline" role="status"><strong>{{ t.withdrawalNeedsNetwork }}</strong></p>
    <div class="field">
      <label :for="`withdraw-${entry.entry_id}`">{{ t.whyWithdraw }}</label>
      <input :id="`withdraw-${entry.entry_id}`" v-model="fields.reason" class="input" v-bind="WithdrawEntryLimits.reason" :placeholder="t.whyWithdrawHow">
    </div>
    <p class="soft">{{ t.withdrawnStays }}</p>
    <p v-if="entry.household" class="soft">{{ t.visitsAnew }}</p>
    <p v-if="entry.promise_state === 'open'" class="soft">{{ t.promiseEnds }}</p>
    <p v-if="entry.keeps" class="soft">{{ t.promiseReopens }}</p>
    <p v-if="entry.case_id" class="soft">{{ t.caseGoesOn }}</p>
    <ErrorMessage :error="fault || sending.error" />
    <div class="choice">
      <button class="button" :disabled="sending.busy">{{ t.reallyWithdraw }}</button>
      <button type="button" class="button plain" @click="form.clear">{{ t.leaveAsItIs }}</button>
    </div>
  </form>
</template>
