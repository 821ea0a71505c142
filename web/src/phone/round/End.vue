<script setup lang="ts">
import { ref } from 'vue'
import { isTooShort } from '../../api/limits'
import { EndCommitmentLimits } from '../../api/lengths'
import { url } from '../../api/routes'
import { keep } from '../../outbox/outbox'
import { go } from '../../shell/router'
import { t } from './words'

/** Ends visits, a promise or an errand, with the reason. */
const props = defineProps<{ id: string; title: string }>()
const reason = ref<string | null>(null)

async function end() {
  await keep({
    kind: 'visits',
    path: url('/round/{commitment_id}/end', { commitment_id: props.id }),
    title: [t.end, props.title].join(' · '),
    body: { reason: reason.value!.trim() },
  })
  go('/today')
}
</script>

<template>
  <button v-if="reason === null" type="button" class="button plain" @click="reason = ''">{{ t.noLonger }}</button>
  <div v-else class="card">
    <label for="reason" class="label">{{ t.whyEnd }}</label>
    <input id="reason" v-model="reason" class="input" v-bind="EndCommitmentLimits.reason">
    <button type="button" class="button" :disabled="isTooShort(reason, EndCommitmentLimits.reason)" @click="end">{{ t.end }}</button>
  </div>
</template>
