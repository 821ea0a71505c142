<script setup lang="ts">
import { ReplayParkedLimits } from '../../api/lengths'
import { url } from '../../api/routes'
import type { ParkedView } from '../../api/types'
import AppForm from '../../forms/AppForm.vue'
import { useForm } from '../../forms/form'
import TextField from '../../forms/TextField.vue'
import { localized } from '../../words/words'
import { t } from './words'

/** Asks a service to handle a parked message again, with the operator's reason. */
const { message, serviceName } = defineProps<{ message: ParkedView; serviceName: string }>()
const emit = defineEmits<{ done: [] }>()
// The draft's name includes `parked_at`, because a message that is parked again needs a new request.
const form = useForm({
  draft: `replay ${message.service} ${message.key} ${message.parked_at}`,
  initial: { reason: '' },
})

async function replay() {
  await form.post(url('/operations/parked/{service}/{key}/replay', message), { because: form.values.reason.trim() })
  emit('done')
}
</script>

<template>
  <AppForm :form="form" :action="replay" :submit-label="t.replay">
    <p>
      {{ serviceName }}: {{ localized(message.title) }}
      <span class="soft">{{ message.reason }}</span>
    </p>
    <TextField
      v-model="form.values.reason"
      name="because"
      :label="t.because"
      :hint="t.becauseHow"
      v-bind="ReplayParkedLimits.because"
      required
    />
  </AppForm>
</template>
