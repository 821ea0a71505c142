<script setup lang="ts">
import { watch, computed } from 'vue'
import { CompletionLimits } from '../../api/lengths'
import { url } from '../../api/routes'
import type { OrderView } from '../../api/types'
import AppForm from '../../forms/AppForm.vue'
import { useForm } from '../../forms/form'
import FormField from '../../forms/FormField.vue'
import TextField from '../../forms/TextField.vue'
import Photos from '../../media/Photos.vue'
import { navigate } from '../../router/router'
import { hasRole } from '../../session/session'
import FilePicker from '../../steps/FilePicker.vue'
import RepeatedPhotos from '../../steps/RepeatedPhotos.vue'
import { t as stepWords } from '../../steps/words'
import { words } from '../../words/words'
import { wayWords } from '../way/words'
import { t } from '../words'

/** 办结: submits an order's result. Works offline. With `isPart`, a co-handler completes its own part. */
const props = defineProps<{
  order: OrderView
  title: string
  isPart: boolean
  isIncident?: boolean
  /** A callback and not an event, because this form is already unmounted once the completion is queued. */
  onQueued?: () => void
}>()

const form = useForm({
  draft: `order ${props.order.order_id}`,
  initial: { text: props.order.draft?.text ?? '', contact: props.isIncident ? 'app' : '' },
  files: ['evidence'],
})
const { values, files } = form
const submitLabel = computed(() => {
  if (props.order.needs_approval) return stepWords.submitDraft
  return props.isPart ? t.completePart : words.complete
})
const missingInputMessage = computed(() =>
  [
    !files.evidence.length && !props.order.written && !props.order.draft && t.needsResultPhoto,
    !values.text.trim() && words.needsWords,
    !values.contact && t.needsContact,
  ]
    .filter(Boolean)
    .join(' '),
)
watch(missingInputMessage, message => {
  if (form.error) form.error = message
})

async function complete() {
  if (missingInputMessage.value) throw new Error(missingInputMessage.value)
  await form.enqueue({
    kind: 'complete',
    path: url(props.isPart ? '/department/orders/{order_id}/parts' : '/department/orders/{order_id}/completion', {
      order_id: props.order.order_id,
    }),
    title: props.title,
    body: { text: values.text.trim(), contact: { channel: values.contact } },
    times: { done_at: Date.now(), 'contact.at': Date.now() },
    shots: files,
  })
  props.onQueued?.()
  navigate(hasRole('department') ? '/' : '/orders')
}
</script>

<template>
  <AppForm class="card" :form="form" :action="complete" :submit-label="submitLabel">
    <h2>{{ t.completeAsk }}</h2>
    <p v-if="order.written" class="soft">{{ wayWords.writtenHow }}</p>
    <p v-if="order.draft?.evidence.length" class="soft">{{ stepWords.keepsFiles }}</p>
    <FilePicker v-if="order.written" id="evidence" v-model="files.evidence" />
    <Photos v-else v-model="files.evidence" />
    <RepeatedPhotos v-if="order.cycle > 1" :shots="files.evidence" :order-id="order.order_id" :cycle="order.cycle" />
    <TextField id="result" v-model="values.text" :label="t.completeHow" rows="3" v-bind="CompletionLimits.text" />
    <FormField v-if="!isIncident" :label="t.contacted" group>
      <div class="choice">
        <label v-for="(channel, key) in t.contactChannels" :key="key">
          <input v-model="values.contact" class="unseen" type="radio" name="contact" :value="key" />
          <span class="button">{{ channel }}</span>
        </label>
      </div>
    </FormField>
  </AppForm>
</template>
