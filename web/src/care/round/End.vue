<script setup lang="ts">
import { EndCommitmentLimits } from '../../api/lengths'
import { isTooShort } from '../../api/limits'
import { url } from '../../api/routes'
import { draft } from '../../forms/legacyDraft'
import { enqueue } from '../../outbox/outbox'
import { navigate } from '../../router/router'
import { t } from './words'

/** Ends visits, a promise or an errand, with the reason. */
const props = defineProps<{ id: string; title: string; label?: string }>()
const form = draft(`end ${props.id}`, { reason: null as string | null }, [])
const { fields } = form

async function end() {
  await enqueue({
    kind: 'visits',
    path: url('/round/{commitment_id}/end', { commitment_id: props.id }),
    title: [t.end, props.title].join(' · '),
    body: { reason: fields.value.reason!.trim() },
    draft: form,
  })
  navigate('/today')
}
</script>

<template>
  <button v-if="fields.reason === null" type="button" class="button plain" @click="fields.reason = ''">{{ label ?? t.noLonger }}</button>
  <div v-else class="card">
    <label for="reason" class="label">{{ t.whyEnd }}</label>
    <input id="reason" v-model="fields.reason" class="input" v-bind="EndCommitmentLimits.reason">
    <button type="button" class="button" :disabled="isTooShort(fields.reason, EndCommitmentLimits.reason)" @click="end">{{ t.end }}</button>
    <button type="button" class="button plain" @click="form.clear">{{ t.leaveAsItIs }}</button>
  </div>
</template>
