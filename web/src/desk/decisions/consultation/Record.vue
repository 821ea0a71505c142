<script setup lang="ts">
import { useAction } from '../../../api/action'
import { api } from '../../../api/client'
import { RecordSmallHearingLimits as limits } from '../../../api/lengths'
import { url } from '../../../api/routes'
import type { SmallHearingView, WorkItem } from '../../../api/types'
import { t as shared } from '../../../decisions/courtyard/words'
import { draft } from '../../../forms/legacyDraft'
import { lackOfWork } from '../../../steps/form'
import { t as ofForms } from '../../../steps/words'
import WorkField from '../../../steps/WorkField.vue'
import ErrorMessage from '../../../ui/ErrorMessage.vue'
import NumberWarning from './NumberWarning.vue'
import { t } from './words'

/** The one form that records a small hearing, or corrects its record. */
const props = defineProps<{ hearing: SmallHearingView }>()
const emit = defineEmits<{ done: [] }>()
const { heard, agreement, attended, small_hearing_id: id, state } = props.hearing
const blank = { heard, agreement, attended, actions: [] as WorkItem[], reason: '', erase_earlier: false }
const { fields: form, clear } = draft(`small-hearing ${id} ${state}`, blank, [])
const sending = useAction()

async function send() {
  const lack = lackOfWork(form.value.actions)
  if (lack) throw new Error(ofForms.workLacks(...lack))
  const body = { ...form.value, attended: form.value.attended! }
  await api.post(url('/small-hearings/{small_hearing_id}/record', props.hearing), body)
  clear()
  emit('done')
}
</script>

<template>
  <form class="stack" @submit.prevent="sending.run(send)">
    <p class="soft">{{ t.isPublic }}</p>
    <label class="field"><span class="label">{{ t.attended }}</span><input v-model.number="form.attended" class="input" type="number" required></label>
    <label class="field"><span class="label">{{ shared.heard }}</span><textarea v-model="form.heard" class="input" :readonly="sending.busy" required v-bind="limits.heard" /></label>
    <label class="field"><span class="label">{{ shared.agreement }}</span><textarea v-model="form.agreement" class="input" :readonly="sending.busy" v-bind="limits.agreement" /></label>
    <div><p class="label">{{ shared.work }}</p><WorkField id="work" v-model="form.actions" :grid="hearing.places[0]?.grid ?? undefined" /></div>
    <label v-if="hearing.state === 'recorded'" class="field"><span class="label">{{ t.reason }}</span><input v-model="form.reason" class="input" :readonly="sending.busy" required v-bind="limits.reason"></label>
    <label v-if="hearing.state === 'recorded'"><input v-model="form.erase_earlier" type="checkbox"> {{ t.eraseEarlier }}</label>
    <NumberWarning :texts="[form.heard, form.agreement, form.reason]" />
    <ErrorMessage :error="sending.error" />
    <button class="button main" :disabled="sending.busy">{{ t.publish }}</button>
  </form>
</template>
