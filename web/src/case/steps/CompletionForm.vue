<script setup lang="ts">
import { computed, ref } from 'vue'
import { CompletionLimits } from '../../api/lengths'
import { url } from '../../api/routes'
import type { OrderView } from '../../api/types'
import { draft } from '../../forms/legacyDraft'
import Photos from '../../media/Photos.vue'
import { filesInProgress } from '../../media/progress'
import { enqueue } from '../../outbox/outbox'
import { navigate } from '../../router/router'
import { hasRole } from '../../session/session'
import RepeatedPhotos from '../../steps/RepeatedPhotos.vue'
import { words } from '../../words/words'
import { t } from '../words'

/** 办结: say and show what was done, also without a network. `isPart`: a co-handler completes its own part. */
const props = defineProps<{ order: OrderView; title: string; isPart: boolean }>()

const form = draft(`order ${props.order.order_id}`, { text: '', contact: '' }, ['evidence'])
const { fields, shots } = form
const isSent = ref(false)
const lacks = computed(() =>
  [
    !shots.value.evidence!.length && t.needsResultPhoto,
    !fields.value.text.trim() && words.needsWords,
    !fields.value.contact && t.needsContact,
  ].filter(Boolean),
)

async function complete() {
  isSent.value = true
  if (lacks.value.length) return
  isSent.value = false
  await enqueue({
    kind: 'complete',
    path: url(props.isPart ? '/department/orders/{order_id}/parts' : '/department/orders/{order_id}/completion', {
      order_id: props.order.order_id,
    }),
    title: props.title,
    body: { text: fields.value.text.trim(), contact: { channel: fields.value.contact } },
    times: { done_at: Date.now(), 'contact.at': Date.now() },
    shots: shots.value,
    draft: form,
  })
  navigate(hasRole('department') ? '/' : '/orders')
}
</script>

<template>
  <form class="card" novalidate @submit.prevent="complete">
    <h2>{{ t.completeAsk }}</h2>
    <Photos v-model="shots.evidence!" />
    <RepeatedPhotos v-if="order.cycle > 1" :shots="shots.evidence!" :order-id="order.order_id" :cycle="order.cycle" />
    <div class="field">
      <label for="result">{{ t.completeHow }}</label>
      <textarea id="result" v-model="fields.text" class="input" rows="3" v-bind="CompletionLimits.text" />
    </div>
    <fieldset class="field">
      <legend>{{ t.contacted }}</legend>
      <div class="choice pairs">
        <label v-for="(channel, key) in t.contactChannels" :key="key"><input v-model="fields.contact" class="unseen" type="radio" name="contact" :value="key"><span class="button">{{ channel }}</span></label>
      </div>
    </fieldset>
    <p v-if="isSent && lacks.length" class="fault" role="alert">{{ lacks.join(' ') }}</p>
    <button class="button main" :disabled="filesInProgress > 0">{{ isPart ? t.completePart : words.complete }}</button>
  </form>
</template>

<style scoped>
.pairs {
  grid-template-columns: 1fr 1fr;
}
</style>
